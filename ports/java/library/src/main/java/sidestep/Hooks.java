package sidestep;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.hook.SendMessageContext;
import org.apache.rocketmq.client.hook.SendMessageHook;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.exception.RemotingTimeoutException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.header.SendMessageRequestHeaderV2;

/**
 * The library's own hooks. They surround those of the application, and tell a call when its request
 * leaves and when the answer arrives. Their state is static, because producers with the same
 * instanceName share the RPCHook of the first one.
 */
final class Hooks implements RPCHook, SendMessageHook {
    /** The request that this thread is giving to the client. */
    static final ThreadLocal<Request> CURRENT = new ThreadLocal<>();

    /** A request code and a response code that RocketMQ does not use. */
    private static final int ONLY_CONNECT = -1, ABANDONED = Integer.MIN_VALUE;
    private static final String WHY_ABANDONED = "The send has ended without this answer.";
    /** For hooks on other threads: the requests by their command, context or message id. */
    private static final Map<Object, Request> OPEN = new ConcurrentHashMap<>();

    /** The entries of one call in OPEN. */
    static final class Keys {
        private final List<Object> keys = new ArrayList<>();
        private boolean isClosed;

        synchronized void add(Object key, Request request) {
            if (isClosed) return;
            keys.add(key);
            OPEN.put(key, request);
        }

        synchronized void close() {
            isClosed = true;
            keys.forEach(OPEN::remove);
        }
    }

    private final RPCHook ofApplication;

    /** `ofApplication` may be null. */
    Hooks(RPCHook ofApplication) {
        this.ofApplication = ofApplication;
    }

    /** The client connects for this request. Then doBeforeRequest() stops it by an exception. */
    static RemotingCommand onlyConnect() {
        return RemotingCommand.createRequestCommand(ONLY_CONNECT, null);
    }

    /** A response that only ends the client's wait. These hooks hide it from the application. */
    static RemotingCommand abandonment(RemotingCommand command) {
        RemotingCommand response = RemotingCommand.createResponseCommand(ABANDONED, WHY_ABANDONED);
        response.setOpaque(command.getOpaque());
        return response;
    }

    static boolean isAbandonment(Throwable error) {
        return error instanceof MQBrokerException
                && ((MQBrokerException) error).getResponseCode() == ABANDONED;
    }

    @Override
    public void doBeforeRequest(String address, RemotingCommand command) {
        if (command.getCode() == ONLY_CONNECT)
            throw new IllegalStateException("The connection is open.");
        Request request = CURRENT.get();
        boolean isOnNettyThread = request == null;
        if (isOnNettyThread && ofApplication != null) request = asyncRequestOf(command);
        // A hook may make a send of its own, and before that a route query, which has no body.
        boolean isOfHook =
                !isOnNettyThread && (request.nestedSend != null || command.getBody() == null);
        if (request == null || isOfHook) {
            if (ofApplication != null) ofApplication.doBeforeRequest(address, command);
            return;
        }
        request.call.enteredRpcHook(request);
        try {
            if (ofApplication != null) ofApplication.doBeforeRequest(address, command);
        } catch (RuntimeException | Error e) {
            request.hookError = e;
            // Netty drops the exception. The send would wait for a request that never left.
            if (isOnNettyThread) request.call.returned(request, null, e);
            throw e;
        }
        request.command = command;
        request.call.keys.add(command, request);
        request.call.handedOver(request);
    }

    /** From 5.3 the client runs the RPCHook of an async request on a thread of Netty. */
    private static Request asyncRequestOf(RemotingCommand command) {
        if (!Client.CONNECTS_IN_BACKGROUND) return null;
        Object header = command.readCustomHeader();
        if (!(header instanceof SendMessageRequestHeaderV2)) return null;
        String properties = ((SendMessageRequestHeaderV2) header).getI();
        String id = MessageDecoder.string2messageProperties(properties)
                            .get(MessageConst.PROPERTY_UNIQ_CLIENT_MESSAGE_ID_KEYIDX);
        return id == null ? null : OPEN.get(id);
    }

    @Override
    public void doAfterResponse(String address, RemotingCommand command, RemotingCommand response) {
        if (response != null && response.getCode() == ABANDONED) return;
        Request request = OPEN.get(command);
        if (request != null) request.call.answered(request);
        try {
            if (ofApplication != null) ofApplication.doAfterResponse(address, command, response);
        } catch (RuntimeException | Error e) {
            if (request != null) request.hookError = e;
            throw e;
        }
    }

    @Override
    public String hookName() {
        return "sidestep";
    }

    @Override
    public void sendMessageBefore(SendMessageContext context) {
        Request request = CURRENT.get();
        if (request == null || request.nestedSend != null) return;
        if (context.getMessage() != request.message) {
            request.nestedSend = context;
            return;
        }
        request.hasPassedChecks = true;
        request.call.keys.add(context, request);
    }

    /** Before 5.3, this is the first hook that sees the answer to an async request. */
    @Override
    public void sendMessageAfter(SendMessageContext context) {
        Request current = CURRENT.get();
        if (current != null && current.nestedSend == context) current.nestedSend = null;
        if (isAbandonment(context.getException()))
            context.setException(new RemotingTimeoutException(WHY_ABANDONED));
        Request request = context.getSendResult() == null ? null : OPEN.get(context);
        if (request != null) request.call.answered(request);
    }

    /** All these hooks are equal, so that the client registers only the first. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Hooks;
    }

    @Override
    public int hashCode() {
        return 0;
    }
}
