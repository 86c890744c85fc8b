package sidestep;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.logging.Level;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.common.ThreadFactoryImpl;
import org.apache.rocketmq.remoting.exception.RemotingTooMuchRequestException;

/**
 * Runs the callbacks of the application, apart from the threads that read answers. A slow callback
 * there would make healthy brokers look silent, and the rule would send copies.
 */
final class Callbacks {
    private static final int THREADS = Runtime.getRuntime().availableProcessors();
    /** As in the client: so many sends may wait for an answer or for their callback. */
    private static final int MOST_WAITING = 65535;

    /** Its threads are no daemons, so that the process does not end before a callback. */
    private final ThreadPoolExecutor own =
            Client.endingWhenIdle(new ThreadPoolExecutor(THREADS, THREADS, 0, MILLISECONDS,
                    new LinkedBlockingQueue<>(), new ThreadFactoryImpl("sidestep-callback-")));
    private final Semaphore waiting = new Semaphore(MOST_WAITING);
    private final ThreadLocal<Boolean> runningHere = ThreadLocal.withInitial(() -> false);
    /** Null unless the application has an executor for its callbacks. */
    private volatile Answers answers;

    /** Returns the executor that the client must use instead. Both may be null. */
    ExecutorService setExecutor(ExecutorService ofApplication, Executor submitter) {
        answers = ofApplication == null ? null : new Answers(ofApplication, submitter);
        return answers;
    }

    /** A callback that shuts the producer down can't wait for itself. */
    boolean isRunningHere() {
        return runningHere.get();
    }

    void letThreadsEnd() {
        own.setKeepAliveTime(1, MILLISECONDS);
    }

    /** Starts an async send on this thread, which is one of the client's executor. */
    void start(Call call, Permits permits, SendCallback callback) {
        boolean isAdmitted = admit(call);
        call.whenComplete((result, error) -> run(call, () -> {
            if (isAdmitted) waiting.release();
            report(call, permits, callback, result, error);
        }));
        if (isAdmitted)
            call.runToTheFirstRequest();
        else
            call.refuse(new RemotingTooMuchRequestException(
                    MOST_WAITING + " async sends wait for an answer or for their callback."));
    }

    /** Returns a callback for the client, which ends `send` and then runs `callback` here. */
    SendCallback detached(OpenSends.Entry send, Permits permits, SendCallback callback) {
        send.whenComplete(
                (result, error) -> run(send, () -> report(send, permits, callback, result, error)));
        return new SendCallback() {
            @Override
            public void onSuccess(SendResult result) {
                send.complete(result);
            }

            @Override
            public void onException(Throwable error) {
                send.completeExceptionally(error);
            }
        };
    }

    private boolean admit(Call call) {
        try {
            return waiting.tryAcquire(call.deadline - Client.now(), MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void run(OpenSends.Entry send, Runnable task) {
        Answers answers = this.answers;
        if (answers == null)
            own.execute(task);
        else
            answers.runInTurn(send.queued(answers.ofApplication, task));
    }

    private void report(OpenSends.Entry send, Permits permits, SendCallback callback,
            SendResult result, Throwable error) {
        permits.release(); // as in the client, slow callbacks hold the senders back
        runningHere.set(true);
        try {
            if (callback == null) return;
            if (error == null)
                callback.onSuccess(result);
            else
                callback.onException(error);
        } catch (RuntimeException | Error e) {
            Monitor.LOG.log(Level.WARNING, "A SendCallback has thrown an exception.", e);
        } finally {
            runningHere.set(false);
            send.reported.complete(null);
        }
    }
}
