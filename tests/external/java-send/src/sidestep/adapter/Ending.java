package sidestep.adapter;

import com.google.gson.JsonObject;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The end of a send: the first result or exception, from the call or its callback, and the number
 * of callbacks.
 */
final class Ending {
    // ms to wait for a second callback, or an update of the fault table after the callback
    private static final long LATE_CALLBACKS = 150;

    private final ClassLoader loader;
    private final int callbackTime;
    private final CountDownLatch ended = new CountDownLatch(1);
    private Object result;
    private Throwable error;
    private boolean handedOver;
    private boolean thrown;
    private long at;
    private int callbacks;

    /** `callbackTime`: how long each callback takes, in ms. */
    Ending(ClassLoader loader, int callbackTime) {
        this.loader = loader;
        this.callbackTime = callbackTime;
    }

    Object callback() throws ClassNotFoundException {
        Class<?> type =
                Class.forName("org.apache.rocketmq.client.producer.SendCallback", true, loader);
        return Proxy.newProxyInstance(loader, new Class<?>[] {type}, new Callback());
    }

    private final class Callback implements InvocationHandler {
        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments)
                throws InterruptedException {
            switch (method.getName()) {
                case "onSuccess": called(arguments[0], null); return null;
                case "onException": called(null, (Throwable) arguments[0]); return null;
                case "hashCode": return System.identityHashCode(proxy);
                case "equals": return proxy == arguments[0];
                default: return "callback";
            }
        }
    }

    private void called(Object value, Throwable what) throws InterruptedException {
        synchronized (this) {
            callbacks++;
            end(value, what);
        }
        Thread.sleep(callbackTime);
    }

    synchronized void returned(Object value) {
        handedOver = true;
        if (value != null) {
            end(value, null);
        }
    }

    synchronized void threw(Throwable what) {
        thrown = true;
        end(null, what);
    }

    private synchronized void end(Object value, Throwable what) {
        if (ended.getCount() == 0) {
            return;
        }
        result = value;
        error = what;
        at = System.currentTimeMillis();
        ended.countDown();
    }

    /**
     * Waits for the end, at most `patience` ms. Interrupts the calling thread after
     * `interruptAfter` ms, unless that is negative.
     */
    void await(Future<?> call, boolean async, int interruptAfter, int patience)
            throws InterruptedException {
        try {
            if (interruptAfter >= 0 && !finished(call, interruptAfter)) {
                call.cancel(true);
            }
            if (async || interruptAfter >= 0) {
                ended.await(patience, TimeUnit.MILLISECONDS);
            } else {
                finished(call, patience);
            }
        } finally {
            if (async) {
                Thread.sleep(LATE_CALLBACKS + callbackTime);
            }
        }
    }

    private static boolean finished(Future<?> call, int within) throws InterruptedException {
        try {
            call.get(within, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (java.util.concurrent.ExecutionException e) {
            throw new IllegalStateException(e); // Call catches everything
        }
    }

    /** Writes the end into the answer to "send". */
    synchronized void report(JsonObject answer) {
        answer.addProperty("ended", at == 0 ? System.currentTimeMillis() : at);
        answer.addProperty("callbacks", callbacks);
        answer.addProperty("thrown", thrown);
        if (result != null) {
            answer.addProperty("status",
                    Reflect.call(Reflect.method(result.getClass(), "getSendStatus", 0), result)
                            .toString());
        } else if (error != null) {
            reportError(answer);
        } else {
            answer.addProperty("handed_over", handedOver);
        }
    }

    private void reportError(JsonObject answer) {
        answer.addProperty("error", error.getClass().getName());
        answer.addProperty("message", String.valueOf(error.getMessage()));
        if (error.getCause() != null) {
            answer.addProperty("cause", String.valueOf(error.getCause().getMessage()));
        }
        StackTraceElement[] trace = error.getStackTrace();
        answer.addProperty("by", trace.length == 0 ? "" : trace[0].getClassName());
        Method code = Reflect.methodOrNull(error.getClass(), "getResponseCode", 0);
        if (code != null) {
            answer.addProperty("code", (Integer) Reflect.call(code, error));
        }
    }
}
