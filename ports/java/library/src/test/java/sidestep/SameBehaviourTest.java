package sidestep;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;
import static sidestep.Application.message;
import static sidestep.Application.propertiesOf;
import static sidestep.Application.seen;

import java.lang.ref.WeakReference;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.hook.SendMessageContext;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.junit.Test;

/**
 * Runs each case with the plain client and with StrictProducer, and compares what the application
 * sees. They may differ only in the ways that docs/java.md lists.
 */
@SuppressWarnings("deprecation")
public class SameBehaviourTest {
    private static final MessageQueue QUEUE_OF_A = new MessageQueue("T", "a", 0);

    private interface Case {
        Object run(Application application) throws Exception;
    }

    private static String run(Case one, boolean strict) throws Exception {
        try (Application application = new Application(strict)) {
            return String.valueOf(one.run(application));
        }
    }

    private static void same(Case one) throws Exception {
        assertEquals(run(one, false), run(one, true));
    }

    /** The page must have `difference`, and `expected` says exactly what StrictProducer does. */
    private static void sameOr(String difference, String expected, Case one) throws Exception {
        byte[] page = Files.readAllBytes(Paths.get(System.getProperty("sidestep.page")));
        assertTrue(
                difference, new String(page, StandardCharsets.UTF_8).contains("**" + difference));
        String plain = run(one, false), strict = run(one, true);
        if (!strict.equals(plain)) assertEquals("the plain client: " + plain, expected, strict);
    }

    private static void sleep(long ms) {
        LockSupport.parkNanos(MILLISECONDS.toNanos(ms));
    }

    private static ExecutorService oneThread(String name) {
        return Executors.newSingleThreadExecutor(task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        });
    }

    private static String threadName() {
        return Thread.currentThread().getName().replaceAll("[-_\\d]+$", "");
    }

    /** An outcome whose callback first runs `work`. */
    private static Outcome after(Runnable work, Application application, Message message,
            MessageQueue queue) throws Exception {
        Outcome outcome = new Outcome();
        SendCallback callback = new SendCallback() {
            @Override
            public void onSuccess(SendResult result) {
                work.run();
                outcome.onSuccess(result);
            }

            @Override
            public void onException(Throwable error) {
                outcome.onException(error);
            }
        };
        if (queue == null)
            application.producer.send(message, callback);
        else
            application.producer.send(message, queue, callback);
        return outcome;
    }

    /** What has reached the brokers, without ids, times and queues. */
    private static Set<String> onTheWire(Application application) {
        Set<String> all = new TreeSet<>();
        for (RemotingCommand request : application.requests()) {
            Map<String, String> fields = request.getExtFields(), properties = propertiesOf(request);
            properties.remove("UNIQ_KEY");
            all.add(Arrays.asList(fields.get("a"), fields.get("b"), fields.get("f"),
                                  fields.get("h"), fields.get("m"), properties,
                                  request.getBody().length, request.isOnewayRPC())
                            .toString());
        }
        return all;
    }

    // ---- results, and the message afterwards ----

    @Test
    public void aLargeMessageWithANamespace() throws Exception {
        same(application -> {
            application.producer.setNamespace("space");
            application.producer.start();
            application.hook(before -> before.getMessage().putUserProperty("p", "1"), after -> {});
            byte[] body = new byte[50_000];
            Message message = new Message("T", "tag", "key", 7, body, true);
            SendResult result = application.producer.send(message);
            return Arrays.asList(onTheWire(application), message.getTopic(),
                    message.getBody() == body, new TreeSet<>(message.getProperties().keySet()),
                    result.getMessageQueue().getTopic(),
                    result.getMsgId().equals(message.getProperty("UNIQ_KEY")));
        });
    }

    @Test
    public void aBatchWithANamespace() throws Exception {
        same(application -> {
            application.producer.setNamespace("space");
            application.producer.start();
            List<Message> batch = Arrays.asList(message(), message());
            SendResult result = application.producer.send(batch);
            return Arrays.asList(onTheWire(application), result.getMsgId().split(",").length,
                    batch.get(0).getTopic());
        });
    }

    @Test
    public void onewayAndDelayedMessages() throws Exception {
        same(application -> {
            application.producer.start();
            application.producer.sendOneway(message());
            Message delayed = message();
            delayed.setDelayTimeLevel(3);
            application.producer.send(delayed);
            for (int i = 0; i < 1000 && application.requests().size() < 2; i++) sleep(10);
            return onTheWire(application);
        });
    }

    @Test
    public void aTopicThatTheBrokerCreates() throws Exception {
        same(application -> {
            application.nameServer.route("TBW102", application.a, application.b);
            application.producer.start();
            for (int i = 0; i < 4; i++) application.producer.send(new Message("New", new byte[1]));
            return onTheWire(application) + ", " + application.requests().size();
        });
    }

    @Test
    public void aVeryShortTimeout() throws Exception {
        same(application -> {
            application.warmUp();
            for (int i = 0; i < 200; i++) {
                if (seen(() -> application.producer.send(message(), 9)).equals("SEND_OK"))
                    return "stored";
            }
            return "never stored";
        });
    }

    // ---- exceptions ----

    @Test
    public void errorCodesOfBrokers() throws Exception {
        same(application -> {
            application.warmUp();
            List<String> all = new ArrayList<>();
            for (int code : new int[] {1, 2, 10, 13, 14, 16, 17}) {
                application.a.code = application.b.code = code;
                all.add(code + ": " + application.seenByBoth());
            }
            return all;
        });
    }

    @Test
    public void aCodeThatTheApplicationWantsRetried() throws Exception {
        same(application -> {
            application.producer.addRetryResponseCode(13);
            application.warmUp();
            application.a.code = 13;
            Set<String> all = new TreeSet<>();
            for (int i = 0; i < 6; i++) all.add(seen(() -> application.producer.send(message())));
            return all;
        });
    }

    @Test
    public void silentBrokers() throws Exception {
        same(application -> {
            application.warmUp();
            application.a.code = application.b.code = FakeServer.SILENT;
            application.producer.setRetryTimesWhenSendFailed(0);
            String withoutRetries = seen(() -> application.producer.send(message(), 500));
            application.producer.setRetryTimesWhenSendFailed(1000);
            application.producer.setSendMsgTimeout(500);
            return withoutRetries + ", " + application.seenByBoth();
        });
    }

    @Test
    public void deadBrokers() throws Exception {
        same(application -> {
            application.a.close();
            application.b.close();
            application.producer.start();
            application.producer.fetchPublishMessageQueues("T");
            application.producer.setRetryTimesWhenSendFailed(0);
            application.producer.setRetryTimesWhenSendAsyncFailed(0);
            application.producer.setSendMsgTimeout(2000);
            return application.seenByBoth();
        });
    }

    @Test
    public void aDeadNameServer() throws Exception {
        same(application -> {
            application.nameServer.close();
            application.producer.start();
            return application.seenByBoth();
        });
    }

    @Test
    public void badMessagesAndAProducerThatIsNotRunning() throws Exception {
        same(application -> {
            List<String> all = new ArrayList<>(Arrays.asList(application.seenByBoth()));
            application.producer.start();
            for (Message bad : Arrays.asList(message(""), new Message("Unknown", new byte[1]))) {
                all.add(seen(() -> application.producer.send(bad)));
                all.add(seen(application.sendAsync(bad)));
            }
            application.producer.shutdown();
            all.add(seen(() -> application.producer.send(message())));
            all.add(seen(() -> application.sendAsync(message()).get(60, SECONDS)));
            return all;
        });
    }

    @Test
    public void aCheckThatThrows() throws Exception {
        for (boolean checked : new boolean[] {false, true}) {
            same(application -> {
                application.warmUp();
                application.check(context -> {
                    if (checked) throw new MQClientException("forbidden", null);
                    throw new SecurityException("forbidden");
                });
                return application.seenByBoth() + ", " + application.requests().size();
            });
        }
    }

    @Test
    public void aCheckThatRefusesOneBroker() throws Exception {
        same(application -> {
            application.warmUp();
            application.check(context -> {
                if (context.getMq().getBrokerName().equals("a"))
                    throw new MQClientException("forbidden", null);
            });
            Set<String> all = new TreeSet<>();
            for (int i = 0; i < 8; i++) all.add(seen(() -> application.producer.send(message())));
            return all + ", at a: " + application.a.messages.size();
        });
    }

    @Test
    public void aCheckThatRefusesTheFasterBrokerToAsyncSends() throws Exception {
        sameOr("An async send moves on", "[SEND_OK]", application -> {
            application.warmUp();
            application.b.delay = 60;
            application.check(context -> {
                if (context.getMq().getBrokerName().equals("a"))
                    throw new MQClientException("unknown tenant", null);
            });
            Set<String> all = new TreeSet<>();
            for (int i = 0; i < 8; i++) all.add(seen(application.sendAsync(message())));
            return all;
        });
    }

    @Test
    public void theExceptionForAnUnknownTopic() throws Exception {
        same(application -> {
            application.producer.start();
            MQClientException error = assertThrows(MQClientException.class,
                    () -> application.producer.send(new Message("Unknown", new byte[1])));
            // A program without the library may have to read a serialized exception.
            boolean needsLibrary =
                    Arrays.stream(error.getSuppressed())
                            .anyMatch(note -> note.getClass().getName().startsWith("sidestep"));
            return error.getMessage().split("\n")[0] + ", " + needsLibrary;
        });
    }

    /** A catch block for an exception that is not declared does not compile. */
    @Test
    public void theDeclaredExceptions() throws Exception {
        for (Method plain : DefaultMQProducer.class.getMethods()) {
            Method strict =
                    StrictProducer.class.getMethod(plain.getName(), plain.getParameterTypes());
            List<Class<?>> declared = Arrays.asList(strict.getExceptionTypes());
            assertTrue(strict.toString(),
                    declared.containsAll(Arrays.asList(plain.getExceptionTypes())));
        }
    }

    @Test
    public void anRpcHookThatThrows() throws Exception {
        same(application -> {
            application.warmUp();
            AtomicInteger calls = new AtomicInteger();
            application.beforeRequest = () -> {
                calls.incrementAndGet();
                throw new SecurityException("no credentials");
            };
            return seen(() -> application.producer.send(message())) + ", calls: " + calls;
        });
    }

    // ---- hooks ----

    @Test
    public void hooksBeforeAnAttemptSeeTheContextOfTheCaller() throws Exception {
        for (ThreadLocal<String> tenant :
                Arrays.asList(new ThreadLocal<String>(), new InheritableThreadLocal<String>())) {
            same(application -> {
                application.producer.start();
                application.hook(before
                        -> before.getMessage().putUserProperty("tenant", "" + tenant.get()),
                        after -> {});
                for (int i = 0; i < 20; i++) {
                    application.a.code = i >= 10 ? 14 : 0;
                    tenant.set("t" + i);
                    application.producer.send(message("t" + i));
                }
                return application.requests()
                        .stream()
                        .filter(request
                                -> !new String(request.getBody())
                                            .equals(propertiesOf(request).get("tenant")))
                        .count();
            });
        }
    }

    @Test
    public void theCallsOfASendMessageHookInASyncSend() throws Exception {
        same(application -> {
            application.warmUp();
            Thread caller = Thread.currentThread();
            List<String> calls = new CopyOnWriteArrayList<>();
            application.hook(before
                    -> calls.add("before, " + place(caller) + ", " + before.getCommunicationMode()),
                    after
                    -> calls.add("after, " + place(caller)
                            + (after.getSendResult() == null ? ", without" : ", with")
                            + " a result"));
            application.a.delay = application.b.delay = 300;
            application.producer.send(message());
            return calls.stream().sorted().collect(Collectors.toList());
        });
    }

    @Test
    public void theCallsOfAnRpcHookInASyncSend() throws Exception {
        same(application -> {
            application.warmUp();
            Thread caller = Thread.currentThread();
            List<String> all = new CopyOnWriteArrayList<>();
            application.beforeRequest = () -> all.add("before " + place(caller));
            application.afterResponse = () -> all.add("after " + place(caller));
            // If the answer is there before the caller waits, the client runs the hook on the
            // caller's thread instead of its own.
            application.a.delay = application.b.delay = 300;
            application.producer.send(message());
            return all + ", probes: " + application.a.checks.size();
        });
    }

    @Test
    public void anRpcHookThatThrowsAfterTheAnswer() throws Exception {
        for (boolean isError : new boolean[] {false, true}) {
            same(application -> {
                application.warmUp();
                // A third attempt could meet a connection that the client is just closing.
                application.producer.setRetryTimesWhenSendFailed(1);
                application.afterResponse = () -> {
                    if (isError) throw new NoClassDefFoundError();
                    throw new SecurityException("a bad signature");
                };
                Throwable thrown =
                        assertThrows(Throwable.class, () -> application.producer.send(message()));
                return thrown.getClass() + ", requests: " + application.requests().size();
            });
        }
    }

    @Test
    public void slowHooksThatSendToANamedQueue() throws Exception {
        same(application -> {
            application.nameServer.route("Audit", application.a);
            application.warmUp();
            application.setAttemptCap(200);
            Consumer<SendMessageContext> audit = context -> {
                if (!context.getMessage().getTopic().equals("T")) return;
                Message note = new Message("Audit", context.getMessage().getBody());
                seen(() -> {
                    application.producer.sendOneway(note, new MessageQueue("Audit", "a", 0));
                    sleep(700);
                    return application.producer.send(note, new MessageQueue("Audit", "a", 0));
                });
            };
            application.hook(audit, audit);
            return seen(() -> application.producer.send(message()))
                    + ", requests: " + application.requests().size();
        });
    }

    @Test
    public void eachHookMayTakeLongerThanTheAttemptCap() throws Exception {
        for (boolean async : new boolean[] {false, true}) {
            same(application -> {
                application.warmUp();
                application.setAttemptCap(200);
                Runnable slow = () -> sleep(700);
                application.hook(before -> slow.run(), after -> slow.run());
                application.beforeRequest = application.afterResponse = slow;
                String seen = async ? seen(application.sendAsync(message()))
                                    : seen(() -> application.producer.send(message()));
                sleep(1500); // a copy would be on its way through the hooks
                return seen + ", requests: " + application.requests().size();
            });
        }
    }

    @Test
    public void eachHookMayOutlastTheTimeoutOfASyncSend() throws Exception {
        same(application -> {
            application.warmUp();
            List<String> all = new ArrayList<>();
            int[] slow = {0};
            IntConsumer hook = which -> sleep(which == slow[0] ? 1300 : 0);
            application.hook(before -> hook.accept(0), after -> hook.accept(1));
            application.beforeRequest = () -> hook.accept(2);
            for (; slow[0] < 3; slow[0]++)
                all.add(seen(() -> application.producer.send(message(), 1000)));
            return all + ", requests: " + application.requests().size();
        });
    }

    private static String place(Thread caller) {
        return Thread.currentThread() == caller ? "here" : "elsewhere";
    }

    @Test
    public void theHooksOfAnAsyncSend() throws Exception {
        same(application -> {
            application.warmUp();
            Set<String> calls = new ConcurrentSkipListSet<>();
            application.hook(before
                    -> calls.add("before on " + threadName()),
                    after -> calls.add("after on " + threadName()));
            application.a.delay = application.b.delay = 300;
            return seen(application.sendAsync(message())) + calls;
        });
    }

    @Test
    public void manyCallersWithSlowHooks() throws Exception {
        same(application -> {
            application.warmUp();
            application.beforeRequest = () -> sleep(300);
            application.hook(before -> {}, after -> sleep(500));
            int callers = 30 * Runtime.getRuntime().availableProcessors();
            ExecutorService threads = Executors.newFixedThreadPool(callers);
            Callable<String> send = () -> seen(() -> application.producer.send(message(), 10_000));
            Set<String> all = new TreeSet<>();
            for (Future<String> one : threads.invokeAll(Collections.nCopies(callers, send)))
                all.add(one.get());
            threads.shutdown();
            return all + ", copies: " + (application.requests().size() - callers);
        });
    }

    @Test
    public void answersThatWaitForTheHooksOfOtherAsyncSends() throws Exception {
        same(application -> {
            application.warmUp();
            application.setAttemptCap(200);
            application.producer.setSendMsgTimeout(2000);
            application.hook(before -> {}, after -> sleep(after.getSendResult() == null ? 0 : 700));
            application.a.delay = application.b.delay = 20;
            List<Outcome> outcomes = new ArrayList<>();
            for (int i = 0; i < 5 * Runtime.getRuntime().availableProcessors(); i++)
                outcomes.add(application.sendAsync(message()));
            return seen(outcomes) + ", requests: " + application.requests().size();
        });
    }

    @Test
    public void aOnewaySendOfAnInterruptedThread() throws Exception {
        same(application -> {
            application.warmUp();
            Thread.currentThread().interrupt();
            String seen = seen(() -> {
                application.producer.sendOneway(message());
                return new SendResult();
            });
            Thread.interrupted();
            return seen;
        });
    }

    @Test
    public void aSyncSendOfAnInterruptedThread() throws Exception {
        same(application -> {
            application.warmUp();
            application.a.delay = application.b.delay = 100;
            Thread.currentThread().interrupt();
            return seen(() -> application.producer.send(message())) + ", " + Thread.interrupted();
        });
    }

    // ---- executors and callbacks ----

    @Test
    public void executorsWithOneThreadKeepTheOrder() throws Exception {
        same(application -> {
            application.nameServer.route("T", application.a);
            application.producer.setAsyncSenderExecutor(oneThread("sender"));
            application.producer.start();
            application.producer.setCallbackExecutor(oneThread("callbacks"));
            Set<String> threads = new ConcurrentSkipListSet<>();
            application.hook(before -> threads.add(threadName()), after -> {});
            List<String> reported = new CopyOnWriteArrayList<>();
            List<Outcome> outcomes = new ArrayList<>();
            for (int i = 0; i < 500; i++) {
                String body = "" + i;
                outcomes.add(after(() -> {
                    threads.add(threadName());
                    reported.add(body);
                }, application, message(body), null));
            }
            Object results = seen(outcomes);
            List<String> stored = application.requests()
                                          .stream()
                                          .map(request -> new String(request.getBody()))
                                          .collect(Collectors.toList());
            return Arrays.asList(
                    results, threads, inOrder(stored), inOrder(reported), stored.size());
        });
    }

    @Test
    public void slowHooksRunOnAllThreadsOfTheCallbackExecutor() throws Exception {
        same(application -> {
            application.warmUp();
            ExecutorService threads = Executors.newFixedThreadPool(8);
            application.producer.setCallbackExecutor(threads);
            CyclicBarrier allEight = new CyclicBarrier(8);
            Set<String> met = new ConcurrentSkipListSet<>();
            application.hook(before -> {}, after -> {
                if (after.getSendResult() == null) return;
                met.add(seen(() -> {
                    allEight.await(10, SECONDS);
                    return after.getSendResult();
                }));
            });
            List<Outcome> outcomes = new ArrayList<>();
            for (int i = 0; i < 8; i++) outcomes.add(application.sendAsync(message()));
            Object results = seen(outcomes);
            threads.shutdown();
            return results + ", " + met;
        });
    }

    @Test
    public void aFullCallbackExecutor() throws Exception {
        RejectedExecutionHandler blocks = (task, executor) -> {
            while (!executor.getQueue().offer(task)) sleep(1);
        };
        for (RejectedExecutionHandler whenFull :
                Arrays.asList(blocks, new ThreadPoolExecutor.CallerRunsPolicy())) {
            same(application -> {
                application.warmUp();
                application.setAttemptCap(500);
                ExecutorService executor = new ThreadPoolExecutor(
                        1, 1, 0, SECONDS, new ArrayBlockingQueue<>(1), whenFull);
                application.producer.setCallbackExecutor(executor);
                CompletableFuture<Void> go = new CompletableFuture<>();
                List<Outcome> outcomes = new ArrayList<>();
                for (int i = 0; i < 3; i++)
                    outcomes.add(after(go::join, application, message(), QUEUE_OF_A));
                for (int i = 0; i < 20; i++, sleep(100))
                    outcomes.add(application.sendAsync(message()));
                go.complete(null);
                Object results = seen(outcomes);
                executor.shutdown();
                return results + ", requests: " + application.requests().size();
            });
        }
    }

    @Test
    public void anExecutorThatCapturesTheContextInSubmit() throws Exception {
        ThreadLocal<String> tenant = new ThreadLocal<>();
        same(application -> {
            application.warmUp();
            ExecutorService capturing = new ScheduledThreadPoolExecutor(1) {
                @Override
                public Future<?> submit(Runnable task) {
                    String captured = tenant.get();
                    return super.submit(() -> {
                        tenant.set(captured);
                        task.run();
                    });
                }
            };
            application.producer.setAsyncSenderExecutor(capturing);
            List<String> all = new CopyOnWriteArrayList<>();
            application.hook(before -> all.add(tenant.get()), after -> {});
            for (MessageQueue queue : Arrays.asList(null, QUEUE_OF_A)) {
                tenant.set("sent to " + queue);
                seen(after(() -> {}, application, message(), queue));
            }
            capturing.shutdown();
            return all;
        });
    }

    @Test
    public void anExecutorThatDiscardsItsTasksKeepsNoMessage() throws Exception {
        same(application -> {
            application.warmUp();
            ExecutorService discarding =
                    new ScheduledThreadPoolExecutor(1, new ThreadPoolExecutor.DiscardPolicy());
            discarding.shutdown();
            application.producer.setAsyncSenderExecutor(discarding);
            Message message = message();
            WeakReference<Message> kept = new WeakReference<>(message);
            application.sendAsync(message);
            message = null;
            for (int i = 0; i < 20 && kept.get() != null; i++) System.gc();
            return kept.get() == null;
        });
    }

    private static boolean inOrder(List<String> numbers) {
        for (int i = 1; i < numbers.size(); i++) {
            if (Integer.parseInt(numbers.get(i - 1)) > Integer.parseInt(numbers.get(i)))
                return false;
        }
        return true;
    }

    @Test
    public void anExecutorThatRefuses() throws Exception {
        same(application -> {
            application.warmUp();
            ExecutorService closed = oneThread("closed");
            closed.shutdown();
            application.producer.setAsyncSenderExecutor(closed);
            return seen(() -> {
                application.producer.send(message(), new Outcome(), 3000);
                return new SendResult();
            });
        });
    }

    @Test
    public void theThreadOfACallback() throws Exception {
        sameOr("Callbacks have threads of their own", "sidestep-callback", application -> {
            application.warmUp();
            CompletableFuture<String> name = new CompletableFuture<>();
            after(() -> name.complete(threadName()), application, message(), null);
            return name.get(60, SECONDS);
        });
    }

    @Test
    public void callbacksThatBlockForLongerThanTheTimeout() throws Exception {
        for (MessageQueue queue : Arrays.asList(null, QUEUE_OF_A)) {
            same(application -> {
                application.warmUp();
                application.producer.setSendMsgTimeout(3000);
                CompletableFuture<Void> go = new CompletableFuture<>();
                List<Outcome> outcomes = new ArrayList<>();
                for (int i = 0; i < 4 * Runtime.getRuntime().availableProcessors(); i++)
                    outcomes.add(after(go::join, application, message(), queue));
                sleep(200);
                for (int i = 0; i < 10; i++) outcomes.add(application.sendAsync(message()));
                sleep(3500);
                go.complete(null);
                return seen(outcomes) + ", requests: " + application.requests().size();
            });
        }
    }

    @Test
    public void aSyncSendInACallback() throws Exception {
        sameOr("Callbacks have threads of their own", "[SEND_OK]", application -> {
            application.warmUp();
            application.producer.setCallbackExecutor(oneThread("callbacks"));
            Set<String> inner = new ConcurrentSkipListSet<>();
            seen(after(()
                               -> inner.add(seen(() -> application.producer.send(message(), 2000))),
                    application, message(), null));
            return inner;
        });
    }

    // ---- backpressure ----

    @Test
    public void backpressureByCountAndByBytes() throws Exception {
        assumeTrue(Client.HAS_AUTO_BATCH); // 4.x has no backpressure
        for (int size : new int[] {1, 300_000}) {
            same(application -> {
                application.producer.setEnableBackpressureForAsyncMode(true);
                application.producer.setBackPressureForAsyncSendNum(10);
                application.producer.setBackPressureForAsyncSendSize(1 << 20);
                application.producer.start();
                application.a.pause = application.b.pause = new CompletableFuture<>();
                List<Outcome> outcomes = new ArrayList<>();
                // Two sends to a named queue share the limit. A send beyond it waits for 300 ms.
                for (int i = 0; i < 12; i++) {
                    Outcome outcome = new Outcome();
                    Message message = new Message("T", new byte[size]);
                    boolean isBeyond = i >= (size == 1 ? 10 : 3);
                    if (i == 1 || i == 2)
                        application.producer.send(message, QUEUE_OF_A, outcome, 30_000);
                    else
                        application.producer.send(message, outcome, isBeyond ? 300 : 30_000);
                    outcomes.add(outcome);
                    if (i == 0)
                        while (application.nameServer.routeQueries.isEmpty()) sleep(10);
                }
                application.a.pause.complete(null);
                Object first = seen(outcomes);
                outcomes.clear();
                for (int i = 0; i < 40; i++)
                    outcomes.add(application.sendAsync(new Message("T", new byte[size])));
                return first + ", then " + seen(outcomes);
            });
        }
    }

    @Test
    public void backpressureAlsoHoldsTheSendersBackWhileCallbacksWait() throws Exception {
        assumeTrue(Client.HAS_AUTO_BATCH);
        for (MessageQueue queue : Arrays.asList(null, QUEUE_OF_A)) {
            same(application -> {
                application.producer.setEnableBackpressureForAsyncMode(true);
                application.producer.setBackPressureForAsyncSendNum(10);
                application.warmUp();
                application.producer.setCallbackExecutor(oneThread("callbacks"));
                AtomicInteger reported = new AtomicInteger();
                for (int i = 0; i < 60; i++) {
                    after(() -> {
                        sleep(30);
                        reported.incrementAndGet();
                    }, application, message(), queue);
                }
                return reported.get() >= 45;
            });
        }
    }

    @Test
    public void backpressureWithAnExecutorThatIsSetInTheImplementation() throws Exception {
        assumeTrue(Client.HAS_AUTO_BATCH);
        same(application -> {
            application.producer.setEnableBackpressureForAsyncMode(true);
            application.warmUp();
            seen(application.sendAsync(message()));
            application.producer.getDefaultMQProducerImpl().setAsyncSenderExecutor(
                    oneThread("sender"));
            List<Outcome> outcomes = new ArrayList<>();
            for (int i = 0; i < 200; i++, sleep(1)) outcomes.add(application.sendAsync(message()));
            return seen(outcomes);
        });
    }

    // ---- other sends, and the end ----

    @Test
    public void anOrderedSendOutlastsAPause() throws Exception {
        same(application -> {
            application.warmUp();
            sleep(1500); // the timeout of the client's first heartbeat would close the connection
            application.a.pause = new CompletableFuture<>();
            for (int i = 0; i < 4; i++) application.producer.send(message(), new Outcome(), 900);
            oneThread("thaw").execute(() -> {
                sleep(5000);
                application.a.pause.complete(null);
            });
            return seen(() -> application.producer.send(message(), QUEUE_OF_A));
        });
    }

    @Test
    public void aShutdownAfterTheExecutorsHaveDroppedTheirTasks() throws Exception {
        same(application -> {
            application.warmUp();
            application.producer.setSendMsgTimeout(600_000);
            ExecutorService senders = oneThread("sender"), callbacks = oneThread("callbacks");
            application.producer.setAsyncSenderExecutor(senders);
            application.producer.setCallbackExecutor(callbacks);
            for (ExecutorService busy : Arrays.asList(callbacks, senders)) {
                busy.execute(() -> sleep(600_000));
                application.sendAsync(message());
                application.producer.send(message(), QUEUE_OF_A, new Outcome());
                application.producer.send(message(), (all, m, key) -> all.get(0), 1, new Outcome());
                sleep(500);
                busy.shutdownNow();
            }
            return CompletableFuture.runAsync(application.producer::shutdown).get(60, SECONDS);
        });
    }

    @Test
    public void aShutdownInAHook() throws Exception {
        same(application -> {
            application.warmUp();
            application.hook(before -> {}, after -> application.producer.shutdown());
            Future<SendResult> send =
                    oneThread("caller").submit(() -> application.producer.send(message(), 600_000));
            return seen(() -> send.get(60, SECONDS));
        });
    }

    @Test
    public void aShutdownWithOpenSends() throws Exception {
        sameOr("`shutdown()` waits for open sends", "{SEND_OK=20}", application -> {
            application.warmUp();
            application.a.delay = application.b.delay = 500;
            List<Outcome> outcomes = new ArrayList<>();
            for (int i = 0; i < 20; i++)
                outcomes.add(
                        after(() -> sleep(50), application, message(), i < 5 ? QUEUE_OF_A : null));
            application.producer.shutdown();
            outcomes.forEach(outcome -> outcome.onException(new Exception("no callback")));
            return seen(outcomes);
        });
    }
}
