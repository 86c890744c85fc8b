package sidestep;

import java.util.concurrent.Future;
import org.apache.rocketmq.client.hook.SendMessageContext;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/**
 * One attempt on its way through the client. Only in the stage WAITING does it wait for the broker.
 * The other stages run the application's hooks, so their time is not the broker's latency.
 */
final class Request {
    enum Stage { PREPARING, IN_RPC_HOOK, WAITING, ANSWERED, RETURNED }

    /** In so many ms another thread can confirm that a connection is open. */
    private static final long TIME_TO_CONFIRM = 200;

    final Call call;
    final Send.Attempt attempt;
    volatile Stage stage = Stage.PREPARING;
    /** What the client writes to the socket. Null until the RPCHook has seen it. */
    volatile RemotingCommand command;
    /** What the application's RPCHook has thrown, or null. */
    volatile Throwable hookError;

    // Only the thread that gives the request to the client uses these three.
    Message message;
    boolean hasPassedChecks;
    /** A send that a hook is making on that thread, or null. */
    SendMessageContext nestedSend;

    // The lock of the call guards the rest.
    boolean hasBegun;
    private Future<?> connection;
    private long askedAt;

    Request(Call call, Send.Attempt attempt) {
        this.call = call;
        this.attempt = attempt;
    }

    /** Asked only of a request that is overdue. */
    boolean isInHooks(Client client, long now) {
        if (stage != Stage.PREPARING) return stage != Stage.WAITING;
        // The broker may have closed the connection and vanished. Then the client blocks in this
        // stage while it connects, and so does any other thread that asks for the connection.
        if (connection == null) {
            client.forgetConnection(attempt.place.broker);
            connection = client.connect(attempt.place.broker);
            askedAt = now;
        }
        return connection.isDone() || now - askedAt < TIME_TO_CONFIRM;
    }
}
