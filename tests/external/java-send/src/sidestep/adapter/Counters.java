package sidestep.adapter;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Makes the counters of a producer predictable. In the client each thread has its own counter with
 * a random start, and an async send runs on threads that the caller cannot choose. Here all threads
 * share one value, and the requests supply the random numbers.
 */
final class Counters {
    private final Queue<Integer> randomNumbers = new ArrayDeque<>();

    /** A "thread-local" variable with one value for all threads. */
    private static final class Shared extends ThreadLocal<Integer> {
        private volatile Integer value;

        @Override
        public Integer get() {
            return value;
        }

        @Override
        public void set(Integer to) {
            value = to;
        }
    }

    private final class Supplied extends Random {
        private static final long serialVersionUID = 1;

        @Override
        public int nextInt() {
            return randomNumber();
        }

        @Override
        public int nextInt(int bound) {
            return (randomNumber() & Integer.MAX_VALUE) % bound;
        }
    }

    /** A producer's table of publish infos. It replaces the counter of each new publish info. */
    final class Table extends ConcurrentHashMap<String, Object> {
        private static final long serialVersionUID = 1;

        @Override
        public Object put(String topic, Object info) {
            equip(counterOf(info));
            return super.put(topic, info);
        }

        @Override
        public Object putIfAbsent(String topic, Object info) {
            equip(counterOf(info));
            return super.putIfAbsent(topic, info);
        }
    }

    static Object counterOf(Object info) {
        return Reflect.call(Reflect.method(info.getClass(), "getSendWhichQueue", 0), info);
    }

    /**
     * Replaces the value and the random numbers of a ThreadLocalIndex, unless this was done
     * before: producers may share publish infos.
     */
    void equip(Object counter) {
        if (local(counter) instanceof Shared) {
            return;
        }
        Reflect.set(Reflect.field(counter.getClass(), "threadLocalIndex"), counter, new Shared());
        Reflect.set(Reflect.field(counter.getClass(), "random"), counter, new Supplied());
    }

    @SuppressWarnings("unchecked")
    static ThreadLocal<Integer> local(Object counter) {
        return (ThreadLocal<Integer>) Reflect.get(
                Reflect.field(counter.getClass(), "threadLocalIndex"), counter);
    }

    synchronized void supply(int randomNumber) {
        randomNumbers.add(randomNumber);
    }

    private synchronized int randomNumber() {
        return randomNumbers.isEmpty() ? 0 : randomNumbers.remove();
    }
}
