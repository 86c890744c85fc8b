package sidestep;

import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.remoting.exception.RemotingCommandException;
import org.apache.rocketmq.remoting.exception.RemotingConnectException;
import org.apache.rocketmq.remoting.exception.RemotingSendRequestException;
import org.apache.rocketmq.remoting.exception.RemotingTimeoutException;
import sidestep.FaultItem.Result;

/** Translates the errors of the client into the results of the rule [ST-2]. */
final class Results {
    /**
     * The client does not say why a connection failed. A refusal comes at once, so a failure after
     * this many ms means that the broker did not react.
     */
    static final long LONG_WAIT = 400;

    private Results() {}

    static Result ofErrorCode(int code) {
        switch (code) {
            case 1: return Result.REJECTED;
            case 2: return Result.BUSY;
            case 14: return Result.FAILED;
            default: return Result.DECLINED;
        }
    }

    /** `wait` is how long the attempt took, in ms. */
    static Result of(Throwable error, long wait) {
        if (error instanceof MQBrokerException)
            return ofErrorCode(((MQBrokerException) error).getResponseCode());
        if (error instanceof RemotingConnectException)
            return wait < LONG_WAIT ? Result.REFUSED : Result.UNREACHED;
        if (error instanceof RemotingTimeoutException || error instanceof InterruptedException)
            return Result.UNANSWERED;
        if (error instanceof RemotingCommandException) return Result.FAILED;
        // The client wraps the errors of async sends. 5.1.4 leaves out the cause of a timeout.
        if (error instanceof MQClientException && error.getCause() != null)
            return of(error.getCause(), wait);
        // After a timeout the client closes the connection, which ends the other attempts on it.
        // If those were neutral, they would end the silence before the timeout is recorded.
        boolean isClosed =
                error instanceof RemotingSendRequestException || error instanceof MQClientException;
        return isClosed && wait >= LONG_WAIT ? Result.UNANSWERED : Result.NEUTRAL;
    }
}
