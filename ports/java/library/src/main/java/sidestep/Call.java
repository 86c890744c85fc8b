package sidestep;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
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
import sidestep.Request.Stage;

/**
 * One call of the application. It gives the events of the client to a Send, and carries out the
 * actions. Events come from any thread.
 *
 * <p>The thread on which the client would send is the call's <i>owner</i>: the caller, or for an
 * async send a thread of the executor. The owner makes the plain client's call, in the same mode,
 * to the queue that the rule chose. So hooks see what they see without the library. An async send
 * frees its owner after one request.
 *
 * <p>A sync request blocks its owner. If it outlives its cap, the timer lets a helper thread send
 * the second copy. When the send ends, it releases each thread that still waits for an answer.
 */
final class Call extends OpenSends.Entry {
    /** A code that the rule retries, and that says nothing about the broker or its route. */
    private static final int ANY_RETRIED_CODE = 215;

    /** While hooks hold an overdue request, the timer looks again after so many ms. */
    private static final long HOOK_INTERVAL = 20;

    final Hooks.Keys keys = new Hooks.Keys();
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
    private final List<Send.Attempt> unanswered = new ArrayList<>();
    /** The requests that are inside the client. */
    private final List<Request> requests = new ArrayList<>();
    private Request ofOwner, nextOfOwner;
    private boolean isOwnerFree = true, hasRequested, wasInterrupted, mayBeStored;
    private String id;
    /** The client compresses the message in place, until its sync call returns. */
    private byte[] body;
    private Future<?> timer, queuedAnswers;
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
        body = message.getBody();
        step(now -> {
            send = new Send(client.rule, client.rule.topic(topic), mode == CommunicationMode.ONEWAY,
                    start, deadline - start, retries,
                    client.producer.isRetryAnotherBrokerWhenNotStoreOK(), cap);
            send.reportsHandOvers = true;
            return send.begin(now);
        });
        for (Request request = awaitRequest(); request != null; request = awaitRequest()) {
            make(request, message);
            if (mode == CommunicationMode.ASYNC) break;
        }
        synchronized (this) {
            // The message is stored [ST-27], so no exception reports the interruption.
            if (wasInterrupted && ending.kind != Action.Kind.INTERRUPTED)
                Thread.currentThread().interrupt();
        }
    }

    /** Returns the owner's next request, or null when the send has ended. */
    private Request awaitRequest() {
        try {
            synchronized (this) {
                while (ending == null && nextOfOwner == null) wait();
                Request request = ending == null ? nextOfOwner : null;
                nextOfOwner = null;
                return request;
            }
        } catch (InterruptedException e) {
            interrupt();
            return null;
        }
    }

    // ---- events and actions ----

    private void interrupt() {
        synchronized (this) {
            wasInterrupted = true;
        }
        step(now -> send.stop(Action.Kind.INTERRUPTED, now));
    }

    private void setTimer(long ms) {
        if (timer != null) timer.cancel(false);
        timer = client.after(ms, () -> step(this::onTimer));
    }

    /** The time of hooks starts no copy. */
    private Action onTimer(long now) {
        if (now < send.due)
            setTimer(send.due - now); // a hand-over has moved the time
        else if (isHeldByHooks(now))
            setTimer(HOOK_INTERVAL);
        else
            return send.timer(now);
        return null;
    }

    private boolean isHeldByHooks(long now) {
        if (requests.isEmpty()) return false;
        if (requests.stream().anyMatch(request -> request.isInHooks(client, now))) return true;
        if (mode == CommunicationMode.SYNC && !Client.QUEUES_SYNC_ANSWERS) return false;
        // The answer may have arrived, and wait for a thread that runs the hooks of other sends.
        if (queuedAnswers == null) queuedAnswers = client.afterQueuedAnswers();
        return !queuedAnswers.isDone();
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
            }
            queuedAnswers = null;
            if (action.ends()) {
                ending = action;
                if (timer != null) timer.cancel(false);
                notifyAll();
            } else {
                setTimer(action.limit);
            }
        }
        if (action.refresh) client.refresh(topic);
        if (action.ends()) {
            cleanUp();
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

    // ---- requests ----

    private void connect(Send.Attempt attempt) {
        // A thread that connects can't be released, so another thread does that first.
        boolean wouldBlock = mode == CommunicationMode.SYNC || !Client.CONNECTS_IN_BACKGROUND;
        if (!wouldBlock) {
            assign(attempt);
            return;
        }
        CompletableFuture<Void> connection = client.connect(attempt.place.broker);
        if (!connection.isDone()) beginWait(attempt);
        connection.whenComplete((connected, error) -> {
            if (error == null)
                assign(attempt);
            else
                observe(attempt, Seen.CONNECT_REFUSED, null, error);
        });
    }

    private synchronized void assign(Send.Attempt attempt) {
        if (ending != null) return;
        Request request = new Request(this, attempt);
        requests.add(request);
        if (isOwnerFree) {
            isOwnerFree = false;
            ofOwner = nextOfOwner = request;
            notifyAll();
            return;
        }
        // The client changes a message while it sends it, and the requests may overlap.
        Message copy = Client.copy(message, body);
        Runnable task = () -> make(request, copy);
        if (mode == CommunicationMode.SYNC)
            client.onHelperThread(task);
        else
            client.thread("send-" + attempt.place.broker).execute(task);
    }

    private void make(Request request, Message sent) {
        synchronized (this) {
            if (ending != null) return;
            hasRequested = true;
            request.hasBegun = true;
        }
        sent.setTopic(topic); // each attempt takes the namespace away
        boolean isAsync = mode == CommunicationMode.ASYNC;
        if (isAsync) keys.add(id, request);
        client.send(request, sent, mode, deadline - Client.now(), new SendCallback() {
            @Override
            public void onSuccess(SendResult result) {
                if (isAsync) Client.restoreIds(sent, result);
                returned(request, result, null);
            }

            @Override
            public void onException(Throwable error) {
                returned(request, null, error);
            }
        });
        synchronized (this) {
            // From 5.3 an async request reaches the RPCHook only when its connection is open.
            if (request.stage == Stage.PREPARING) handedOver(request);
        }
    }

    synchronized void enteredRpcHook(Request request) {
        if (request.stage != Stage.RETURNED) request.stage = Stage.IN_RPC_HOOK;
    }

    synchronized void handedOver(Request request) {
        if (request.stage == Stage.RETURNED) return;
        request.stage = Stage.WAITING;
        beginWait(request.attempt);
    }

    private synchronized void beginWait(Send.Attempt attempt) {
        if (ending != null || mode == CommunicationMode.ONEWAY) return;
        synchronized (client.rule) {
            // The rule would give a retry only three quarters of the remaining time.
            if (isTimerMessage) attempt.limit = cap;
            send.handedOver(attempt, Client.now());
        }
    }

    synchronized void answered(Request request) {
        if (request.stage == Stage.ANSWERED || request.stage == Stage.RETURNED) return;
        request.stage = Stage.ANSWERED;
        if (ending != null) return;
        synchronized (client.rule) {
            send.answerArrived(request.attempt, Client.now());
        }
    }

    /** The client has finished with the request. A oneway request has neither result nor error. */
    void returned(Request request, SendResult result, Throwable error) {
        boolean wasAnswered;
        synchronized (this) {
            wasAnswered = request.stage == Stage.ANSWERED;
            request.stage = Stage.RETURNED;
            if (request == ofOwner && mode != CommunicationMode.ASYNC) isOwnerFree = true;
            // A hook that throws after the answer hides whether the broker has the message.
            mayBeStored |= wasAnswered && request.hookError != null;
        }
        if (error instanceof InterruptedException) {
            interrupt();
        } else if (error == null) {
            observe(request.attempt, result == null ? Seen.HANDED_OFF : Seen.ANSWER, result, null);
        } else {
            // Before the answer, only a hook throws an unchecked exception on the request's thread.
            boolean isBeforeAnswer = !wasAnswered && Hooks.CURRENT.get() == request;
            boolean isOfHook = error == request.hookError || isUnchecked(error) && isBeforeAnswer;
            Seen seen = isOfHook ? Seen.BAD_ARGUMENT : Client.seenIn(error);
            // A CheckForbiddenHook runs before the other hooks, and its exception has any text.
            boolean isOfCheck = isBeforeAnswer && !request.hasPassedChecks
                    && error instanceof MQClientException;
            if (isOfCheck && seen != Seen.NO_ADDRESS) seen = Seen.FORBIDDEN;
            observe(request.attempt, seen, null, error);
        }
        synchronized (this) {
            // Until the rule has the result, the timer must not take the request for silent.
            requests.remove(request);
        }
    }

    private static boolean isUnchecked(Throwable error) {
        return error instanceof RuntimeException || error instanceof Error;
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

    private void cleanUp() {
        keys.close();
        if (mode != CommunicationMode.SYNC) return;
        List<Request> waiting;
        synchronized (this) {
            waiting = new ArrayList<>(requests);
            waiting.removeIf(request -> !request.hasBegun);
        }
        waiting.forEach(client::release);
    }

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
        if (isUnchecked(lastError) || isAsync && isTransportError) return lastError;
        String why = "The last error was " + lastError + "." + tried;
        if (ending.code == 10004) why = "The producer has no name server. Call setNamesrvAddr().";
        if (ending.code == 10005) {
            // Applications and their alerts look for the client's words.
            what = "No route info of this topic: " + topic + "\n";
            why = "The topic is unknown, or has no writable queue. Create it, or check"
                    + " its permissions.";
        }
        return new MQClientException(what + why, lastError).setResponseCode(ending.code);
    }
}
