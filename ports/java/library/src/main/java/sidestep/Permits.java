package sidestep;

import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;

/**
 * The permits that one async send holds of the client's backpressure.
 *
 * <p>The client's semaphores are private, and sends to named queues need them, too. So the library
 * gives the client a placeholder of the same size, and holds back the task that would send it. The
 * placeholder has no topic: when the task runs at last, it only gives the permits back.
 */
final class Permits implements SendCallback {
    /** For a producer without backpressure. */
    static final Permits NONE = new Permits();

    /** Why the client gave no permits, or null. */
    volatile Throwable refusal;
    private volatile Runnable task;

    void holdBack(Runnable placeholderTask) {
        task = placeholderTask;
    }

    void release() {
        if (task != null) task.run();
    }

    @Override
    public void onSuccess(SendResult result) {
        throw new IllegalStateException("The client has sent a message without a topic.");
    }

    @Override
    public void onException(Throwable error) {
        if (task == null) refusal = error;
    }
}
