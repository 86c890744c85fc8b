package sidestep;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.function.LongFunction;
import org.apache.rocketmq.client.Validators;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.impl.CommunicationMode;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageClientIDSetter;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.exception.RemotingTooMuchRequestException;

/**
 * One call of the application. It gives the events of the client to a Send, and carries out the
 * actions. Events come from any thread.
 *
 * <p>The thread on which the client would send is the call's <i>owner</i>: the caller, or for an
 * async send a thread of the executor. The owner makes the requests, so hooks see its context, and
 * an executor with one thread keeps the order. An async send frees its owner after one request.
 */
final class Call extends OpenSends.Entry {
    /** A code that the rule retries, and that says nothing about the broker or its route. */
    private static final int ANY_RETRIED_CODE = 215;

    /** After so many ms, the answer to a sync send may be stuck behind the hooks of others. */
    private static final long PATIENCE = 20;

    private final Client client;
    private final Message message;
    private final String topic;
    private final CommunicationMode mode;
    private final int retries;
    private final long cap;
    /** Only one copy of a timer message can be recalled, so silence must not lead to a second. */
    private final boolean isTimerMessage;

    // The lock of the call guards the rest.
    private Send send;
    private final Queue<Runnable> tasksOfOwner = new ArrayDeque<>();
    private final List<Send.Attempt> unanswered = new ArrayList<>();
    private boolean hasOwner = true, hasRequested, mayBeStored;
    private volatile String id;
    private long due;
    private Future<?> timer;
    private Runnable removeAnswerThread;
    private volatile Action ending;
    private SendResult confirmation;
    private Throwable lastError;

    Call(Client client, Message message, CommunicationMode mode, long timeout, int retries,
            long cap) {
        super(timeout);
        this.client = client;
        this.message = message;
        this.mode = mode;
        this.retries = retries;
        topic = message.getTopic();
        isTimerMessage = Client.isTimerMessage(message);
        this.cap = isTimerMessage ? deadline - start : cap;
    }

    // ---- the owner ----

    SendResult runToTheEnd()
            throws MQClientException, RemotingException, MQBrokerException, InterruptedException {
        client.open.add(this);
        Throwable error;
        try {
            run();
            // The exception is made here, so that its stack shows the caller.
            error = errorOfEnding();
        } catch (MQClientException | RuntimeException | Error e) {
            error = fail(e);
        }
        if (removeAnswerThread != null) removeAnswerThread.run();
        complete(confirmation);
        reported.complete(null);
        if (error == null) return confirmation;
        if (error instanceof MQClientException) throw (MQClientException) error;
        if (error instanceof MQBrokerException) throw (MQBrokerException) error;
        if (error instanceof RemotingException) throw (RemotingException) error;
        if (error instanceof InterruptedException) throw (InterruptedException) error;
        if (error instanceof Error) throw (Error) error;
        throw (RuntimeException) error;
    }

    void runToTheFirstRequest() {
        try {
            run();
        } catch (MQClientException | RuntimeException | Error e) {
            completeExceptionally(fail(e));
        }
    }

    /** Ends an async send that has not begun. */
    void refuse(Throwable error) {
        completeExceptionally(fail(error));
    }

    private void run() throws MQClientException {
        Validators.checkMessage(message, client.producer);
        // All copies get one id, so that consumers can recognize them.
        MessageClientIDSetter.setUniqID(message);
        id = MessageClientIDSetter.getUniqID(message);
        step(now -> {
            send = new Send(client.rule, client.rule.topic(topic), mode == CommunicationMode.ONEWAY,
                    start, deadline - start, retries,
                    client.producer.isRetryAnotherBrokerWhenNotStoreOK(), cap);
            return send.begin(now);
        });
        boolean wasInterrupted = false;
        while (true) {
            try {
                Runnable task = nextTask();
                if (task == null) break;
                task.run();
            } catch (InterruptedException e) {
                wasInterrupted = true;
                interrupt();
            }
        }
        // The message is stored [ST-27], so no exception reports the interruption.
        if (wasInterrupted && ending.kind != Action.Kind.INTERRUPTED)
            Thread.currentThread().interrupt();
    }

    /** Waits for work, and is the timer meanwhile. Returns null when the owner is free. */
    private synchronized Runnable nextTask() throws InterruptedException {
        while (ending == null) {
            // As in the client, an interrupted thread still makes one request.
            if (hasRequested && Thread.interrupted()) throw new InterruptedException();
            if (!tasksOfOwner.isEmpty()) return tasksOfOwner.remove();
            if (mode == CommunicationMode.ASYNC && hasRequested) {
                hasOwner = false;
                startTimer();
                break;
            }
            long left = due - Client.now();
            if (left <= 0) return () -> step(send::timer);
            boolean mayWaitForHook =
                    hasRequested && removeAnswerThread == null && client.hasSendMessageHook();
            if (mayWaitForHook && Client.now() - start >= PATIENCE)
                return () -> removeAnswerThread = client.addAnswerThread();
            wait(mayWaitForHook ? Math.min(left, PATIENCE) : left);
        }
        return null;
    }

    private void startTimer() {
        timer = client.after(due - Client.now(), () -> step(send::timer));
    }

    // ---- events and actions ----

    private void interrupt() {
        step(now -> send.stop(Action.Kind.INTERRUPTED, now));
    }

    /**
     * `event` returns null if the send no longer waits for it. No lock is held while the client or
     * the application's code runs.
     */
    private void step(LongFunction<Action> event) {
        Action action;
        synchronized (this) {
            if (ending != null) return;
            synchronized (client.rule) {
                client.readRoute(topic);
                long now = Client.now();
                action = event.apply(now);
                if (action == null) return;
                count(action, now);
                boolean mustWait = isTimerMessage && !unanswered.isEmpty();
                due = mustWait ? deadline : now + action.limit;
            }
            if (timer != null) timer.cancel(false);
            if (action.ends())
                ending = action;
            else if (!hasOwner)
                startTimer();
            notifyAll();
        }
        if (action.refresh) client.refresh(topic);
        if (action.ends()) {
            if (mode == CommunicationMode.ASYNC) completeAsync();
        } else if (action.kind == Action.Kind.ATTEMPT) {
            connect(action.attempt);
        } else if (action.kind != Action.Kind.WAIT) {
            queryRoute(action.kind);
        }
    }

    private void count(Action action, long now) {
        Monitor monitor = client.monitor;
        if (action.kind == Action.Kind.ATTEMPT) {
            monitor.counters.attempts++;
            if (send.attempts.size() > 1) monitor.counters.retries++;
            if (!unanswered.isEmpty()) monitor.counters.secondCopies++;
            unanswered.add(action.attempt);
        } else if (action.ends()) {
            for (Send.Attempt attempt : unanswered) {
                monitor.attemptFailed(attempt.place.broker, topic, "no answer", now);
                client.checkConnection(attempt.place.broker);
            }
            mayBeStored |= hasRequested && !unanswered.isEmpty();
            monitor.logIsolations(now);
        }
    }

    /**
     * A route query that timed out may not have asked any name server, so it is repeated. The
     * timer ends the wait.
     */
    private void queryRoute(Action.Kind kind) {
        client.queryRoute(topic, kind == Action.Kind.QUERY_TEMPLATE)
                .whenComplete((found, error) -> {
                    if (found == Send.RouteQueryFailure.TIMED_OUT && ending == null) {
                        queryRoute(kind);
                        return;
                    }
                    step(now -> {
                        if (send.routeQuery != kind) return null;
                        if (send.attempts.isEmpty()) lastError = error;
                        return send.routeQueryEnded(
                                error == null ? found : Send.RouteQueryFailure.CONNECT_FAILED, now);
                    });
                });
    }

    private void connect(Send.Attempt attempt) {
        client.connect(attempt.place.broker).whenComplete((connected, error) -> {
            if (error != null) {
                observe(attempt, Seen.CONNECT_REFUSED, null, error);
                return;
            }
            synchronized (this) {
                if (hasOwner) {
                    tasksOfOwner.add(() -> request(attempt, message));
                    notifyAll();
                    return;
                }
            }
            // The client changes a message while it sends it, and two such retries may overlap.
            client.thread("send-" + attempt.place.broker)
                    .execute(() -> request(attempt, Client.copy(message)));
        });
    }

    private void request(Send.Attempt attempt, Message sent) {
        synchronized (this) {
            if (ending != null) return;
            hasRequested = true;
        }
        boolean oneway = mode == CommunicationMode.ONEWAY;
        sent.setTopic(topic); // each attempt takes the namespace away
        client.send(sent, attempt.place.queue, oneway, deadline - Client.now(), new SendCallback() {
            @Override
            public void onSuccess(SendResult result) {
                if (!oneway) Client.restoreIds(sent, result);
                observe(attempt, oneway ? Seen.HANDED_OFF : Seen.ANSWER, result, null);
            }

            @Override
            public void onException(Throwable error) {
                if (error instanceof InterruptedException)
                    interrupt();
                else
                    observe(attempt, client.seenIn(error), null, error);
            }
        });
    }

    @Override
    void hookThrew(String fields, RuntimeException error) {
        if (id == null || !fields.contains(id)) return;
        Send.Attempt newest;
        synchronized (this) {
            if (unanswered.isEmpty()) return;
            newest = unanswered.get(unanswered.size() - 1);
        }
        observe(newest, Seen.BAD_ARGUMENT, null, error);
    }

    private void observe(Send.Attempt attempt, Seen seen, SendResult result, Throwable error) {
        if (seen.endsConnection()) client.forgetConnection(attempt.place.broker);
        step(now -> {
            if (!unanswered.remove(attempt)) return null; // some releases call a callback twice
            if (result != null) confirmation = result;
            mayBeStored |= seen.mayHaveArrived();
            Action action = send.observed(attempt, seen, codeOf(result, error), now);
            if (error == null) return action;
            if (send.erredLast == attempt) lastError = error;
            client.monitor.attemptFailed(attempt.place.broker, topic, error, now);
            return action;
        });
    }

    private int codeOf(SendResult result, Throwable error) {
        if (result != null) return Client.codeOf(result);
        if (!(error instanceof MQBrokerException)) return 0;
        int code = ((MQBrokerException) error).getResponseCode();
        // The application may have added the code with addRetryResponseCode().
        return isRetriedByClient(error) && !Send.isRetried(code) ? ANY_RETRIED_CODE : code;
    }

    private boolean isRetriedByClient(Throwable error) {
        int code = ((MQBrokerException) error).getResponseCode();
        return mode == CommunicationMode.SYNC
                && client.producer.getRetryResponseCodes().contains(code);
    }

    // ---- the end ----

    private void completeAsync() {
        Throwable error = errorOfEnding();
        if (error == null)
            complete(confirmation);
        else
            completeExceptionally(error);
    }

    /** Null if the send has succeeded. */
    private Throwable errorOfEnding() {
        boolean succeeded =
                ending.kind == Action.Kind.ANSWERED || ending.kind == Action.Kind.HANDED_OVER;
        return succeeded ? null : fail(errorAsInTheClient());
    }

    private Throwable fail(Throwable error) {
        synchronized (client.rule) {
            client.monitor.counters.failures++;
        }
        return mayBeStored || error instanceof Error ? error : NotStored.mark(error);
    }

    /**
     * The exception has the class that the client alone throws, so that catch blocks still work.
     */
    private Throwable errorAsInTheClient() {
        String what = "The send to " + topic + " failed. ";
        String tried = " Brokers tried: " + send.tried;
        boolean isAsync = mode == CommunicationMode.ASYNC;
        if (ending.kind == Action.Kind.INTERRUPTED)
            return new InterruptedException(what + "The thread was interrupted.");
        if (ending.kind == Action.Kind.CALL_TIMEOUT) {
            return new RemotingTooMuchRequestException(what
                    + (send.routeQuery != null
                                    ? "No name server answered in time. Check the name servers."
                                    : "The timeout ended before a request was sent." + tried));
        }
        if (ending.kind == Action.Kind.BROKER_ERROR) {
            if (!isRetriedByClient(lastError)) return lastError;
            return new MQClientException(what + lastError.getMessage() + tried, lastError)
                    .setResponseCode(((MQBrokerException) lastError).getResponseCode());
        }
        if (ending.code == 10002) {
            String silence =
                    what + "No answer came in time, but the message may be stored." + tried;
            // The client notices the end of the timeout only when it wants to retry.
            boolean wouldRetry = retries > 0 && (!isAsync || Client.RETRIES_WITHOUT_TIME);
            if (wouldRetry) return new RemotingTooMuchRequestException(silence);
            return new MQClientException(silence, lastError).setResponseCode(ending.code);
        }
        // The client passes on unchecked exceptions, and to a callback also transport errors.
        boolean isTransportError = lastError != null && ending.code != 10003;
        if (lastError instanceof RuntimeException || isAsync && isTransportError) return lastError;
        String why = "The last error was " + lastError + "." + tried;
        if (ending.code == 10004) why = "The producer has no name server. Call setNamesrvAddr().";
        if (ending.code == 10005)
            why = "The topic is unknown, or has no writable queue. Create it, or check"
                    + " its permissions.";
        return new MQClientException(what + why, lastError).setResponseCode(ending.code);
    }
}
