package sidestep.adapter;

import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * The clock, the random numbers and the route data of the current case, which the rewritten client
 * classes use instead of the real ones. Only one thread at a time runs client code; {@link Slots}
 * orders the accesses.
 */
public final class Stubs {
    private static long now;
    private static final ArrayDeque<Integer> randomNumbers = new ArrayDeque<>();
    private static List<String> shuffle = List.of();
    private static Object route;
    private static Throwable failure;
    private static Throwable swallowed;

    private Stubs() {}

    // ---- called by the adapter ----

    static void reset() {
        now = 0;
        randomNumbers.clear();
        shuffle = List.of();
        route = null;
        failure = null;
        swallowed = null;
    }

    static long now() {
        return now;
    }

    static void setNow(long value) {
        now = value;
    }

    static void addRandomNumber(int randomNumber) {
        randomNumbers.add(randomNumber);
    }

    static int randomNumbersLeft() {
        return randomNumbers.size();
    }

    static void setShuffle(List<String> brokers) {
        shuffle = brokers;
    }

    /** Makes the next fetches of route data return `data`, or throw `why` if it is not null. */
    static void answerFetch(Object data, Throwable why) {
        route = data;
        failure = why;
        swallowed = null;
    }

    /** The unchecked exception that the last refresh caught, or null. */
    static Throwable swallowed() {
        return swallowed;
    }

    // ---- called by the rewritten classes ----

    public static long currentTimeMillis() {
        return now;
    }

    public static int nextInt(Random ignored) {
        Integer randomNumber = randomNumbers.poll();
        return randomNumber == null ? 0 : randomNumber;
    }

    public static int nextInt(Random ignored, int bound) {
        return (nextInt(ignored) & Integer.MAX_VALUE) % bound;
    }

    /**
     * Moves the fault items that the case names to the front, in the order of the case. The others
     * keep their order.
     */
    @SuppressWarnings({"unchecked", "rawtypes"})
    public static void shuffle(List list) {
        if (shuffle.isEmpty() || list.isEmpty()) {
            return;
        }
        Map<String, Object> named = new LinkedHashMap<>();
        shuffle.forEach(name -> named.put(name, null));
        List<Object> others = new ArrayList<>();
        for (Object item : list) {
            if (named.replace(nameOf(item), item) == null && named.get(nameOf(item)) != item) {
                others.add(item);
            }
        }
        int at = 0;
        for (Object item : named.values()) {
            if (item != null) {
                list.set(at++, item);
            }
        }
        for (Object item : others) {
            list.set(at++, item);
        }
    }

    private static Method getName;

    private static String nameOf(Object item) {
        try {
            if (getName == null || getName.getDeclaringClass() != item.getClass()) {
                getName = item.getClass().getMethod("getName");
                getName.setAccessible(true);
            }
            return (String) getName.invoke(item);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "the client shuffles a list whose elements are not fault items", e);
        }
    }

    public static Object fetchRoute() throws Throwable {
        if (failure != null) {
            throw failure;
        }
        return route;
    }

    /**
     * Called when the refresh catches an exception. Checked exceptions are ignored: they are the
     * failures that the case asked for.
     */
    public static void caught(Throwable what) {
        if (what instanceof RuntimeException && swallowed == null) {
            swallowed = what;
        }
    }
}
