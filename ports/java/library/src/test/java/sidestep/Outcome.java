package sidestep;

import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;

/** The callback of an async send, as a future. */
final class Outcome extends CompletableFuture<SendResult> implements SendCallback {
    @Override
    public void onSuccess(SendResult result) {
        complete(result);
    }

    @Override
    public void onException(Throwable error) {
        completeExceptionally(error);
    }
}
