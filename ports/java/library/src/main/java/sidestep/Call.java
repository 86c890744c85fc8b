package sidestep;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.remoting.exception.RemotingTooMuchRequestException;

/**
 * One call of the user. It gives the events of the client to a Send, and carries out the actions.
 * Events come from any thread.
 */
final class Call {
    final CompletableFuture<SendResult> outcome = new CompletableFuture<>();

    private final Client client;
    private final Message message;
    private final String topic;
    private final boolean oneway;
    private final Send send;
    private Future<?> timer;
    private SendResult confirmation;
    private Throwable lastError;
    private boolean ended;

    Call(Client client, Message message, String topic, boolean oneway,
            Function<Topic, Send> newSend) {
        this.client = client;
        this.message = message;
        this.topic = topic;
        this.oneway = oneway;
        synchronized (client.rule) {
            send = newSend.apply(client.rule.topic(topic));
        }
    }

    void begin() {
        step(send::begin, true);
    }

    void interrupt() {
        step(now -> send.stop(Action.Kind.INTERRUPTED, now), false);
    }

    /**
     * `event` returns null if the send no longer waits for it. No lock is held while the client or
     * the user's callback runs.
     */
    private void step(LongFunction<Action> event, boolean onCallersThread) {
        Action action;
        boolean connected;
        synchronized (this) {
            if (ended) return;
            synchronized (client.rule) {
                client.readRoute(topic);
                action = event.apply(Client.now());
                if (action == null) return;
                connected = action.attempt != null
                        && client.rule.known(action.attempt.place.broker).confirmed();
                if (action.ends()) send.tried.forEach(client::checkIfUnanswered);
            }
            ended = action.ends();
            if (timer != null) timer.cancel(false);
            if (!ended) timer = client.after(action.limit, () -> step(send::timer, false));
        }
        if (action.refresh) client.refresh(topic);
        if (action.ends()) {
            finish(action);
        } else if (action.kind == Action.Kind.ATTEMPT) {
            attempt(action.attempt,
                    onCallersThread && (connected || oneway)
                            && !Thread.currentThread().isInterrupted());
        } else if (action.kind != Action.Kind.WAIT) {
            queryRoute(action.kind);
        }
    }

    /**
     * A route query that timed out may not have asked any name server, so it is repeated. The
     * timer ends the wait.
     */
    private void queryRoute(Action.Kind kind) {
        client.queryRoute(topic, kind == Action.Kind.QUERY_TEMPLATE).thenAccept(failure -> {
            if (failure == Send.RouteQueryFailure.TIMED_OUT && !outcome.isDone())
                queryRoute(kind);
            else
                step(now -> send.routeQuery == kind ? send.lookedUp(failure, now) : null, false);
        });
    }

    /**
     * The client may block while it connects. Then only the thread of this broker waits, and the
     * send can go on to another broker.
     */
    private void attempt(Send.Attempt attempt, boolean here) {
        Message copy = Client.copy(message, topic);
        Runnable request = () -> {
            if (outcome.isDone()) return;
            client.send(
                    copy, attempt.place.queue, oneway, send.end - Client.now(), new SendCallback() {
                        @Override
                        public void onSuccess(SendResult result) {
                            if (!oneway) Client.restoreIds(copy, result);
                            observe(attempt, oneway ? Seen.HANDED_OFF : Seen.ANSWER,
                                    oneway ? 0 : Client.codeOf(result), result, null);
                        }

                        @Override
                        public void onException(Throwable error) {
                            int code = error instanceof MQBrokerException
                                    ? ((MQBrokerException) error).getResponseCode()
                                    : 0;
                            if (error instanceof InterruptedException)
                                interrupt();
                            else
                                observe(attempt, Client.seenIn(error), code, null, error);
                        }
                    });
        };
        if (here)
            request.run();
        else
            client.thread("send-" + attempt.place.broker).execute(request);
    }

    private void observe(
            Send.Attempt attempt, Seen seen, int code, SendResult result, Throwable error) {
        step(now -> {
            if (!attempt.open) return null; // some releases call a callback twice
            if (result != null) confirmation = result;
            Action action = send.observed(attempt, seen, code, now);
            if (error != null && send.erredLast == attempt) lastError = error;
            return action;
        }, false);
    }

    private void finish(Action action) {
        if (action.kind == Action.Kind.ANSWERED || action.kind == Action.Kind.HANDED_OVER)
            outcome.complete(confirmation);
        else
            outcome.completeExceptionally(errorOf(action));
    }

    private Throwable errorOf(Action action) {
        String what = "The send to " + topic + " failed. ", tried = " Brokers tried: " + send.tried;
        if (action.kind == Action.Kind.BROKER_ERROR) return lastError;
        if (action.kind == Action.Kind.INTERRUPTED)
            return new InterruptedException(what + "The thread was interrupted.");
        if (action.kind == Action.Kind.CALL_TIMEOUT) {
            return new RemotingTooMuchRequestException(what
                    + (send.routeQuery != null
                                    ? "No name server answered in time. Check the name servers."
                                    : "The timeout ended before a request was sent." + tried));
        }
        String why = action.code == 10002
                ? "No answer came in time, but the message may be stored." + tried
                : action.code == 10004 ? "The producer has no name server. Call setNamesrvAddr()."
                : action.code != 10005 ? "The last error was " + lastError + "." + tried
                : send.routeQueryFailure == Send.RouteQueryFailure.CONNECT_FAILED
                ? "No name server gave a route. Check the name servers."
                : "The topic is unknown, or has no writable queue. Create it, or check its"
                        + " permissions.";
        return new MQClientException(what + why, lastError).setResponseCode(action.code);
    }
}
