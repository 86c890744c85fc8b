package sidestep;

/** What the producer knows about one broker [ST-1]. Spec: spec/strict/fault-table.md. */
final class FaultItem {
    enum Result {
        STORED,
        UNSAFE,
        REJECTED,
        BUSY,
        REFUSED,
        UNREACHED,
        FAILED,
        UNANSWERED,
        DECLINED,
        NEUTRAL
    }

    static final long NEVER = -1;
    private static final long MAX_COST = 1_000_000;
    private static final long PENALTY = 500, BUSY_MEMORY = 10_000, MAX_ISOLATION = 30_000,
                              REFUSED_ISOLATION = 2000;
    private static final int MOST_DECLINES = 8;

    Result last;
    long attemptedAt = NEVER, silentSince = NEVER;
    private long busyAt = NEVER, latest, cost, selections;
    private int declines;

    static long span(long from, long to) {
        return Math.max(0, to - from);
    }

    /** [ST-3] */
    void start(long now, long selectionCount) {
        attemptedAt = Math.max(attemptedAt, now);
        selections = selectionCount;
    }

    /** [ST-3] */
    void expectAnswer(long now) {
        if (silentSince == NEVER) silentSince = now;
    }

    /** [ST-4] */
    void record(Result result, long wait, long now) {
        long latency = Math.min(wait, MAX_COST), silence = silence(now);
        if (result == Result.UNANSWERED && silence < latency) return; // [ST-5]
        silentSince = NEVER;
        if (result == Result.DECLINED) {
            declines = Math.min(declines + 1, MOST_DECLINES);
            if (declines == MOST_DECLINES) result = Result.REFUSED;
        }
        if (result == Result.DECLINED || result == Result.NEUTRAL) return;
        last = result == Result.REJECTED && (last == Result.REJECTED || failing()) ? Result.FAILED
                                                                                   : result;
        if (last == Result.BUSY) busyAt = now;
        if (confirmed()) {
            long before = latest;
            latest = latency + (last == Result.UNSAFE ? PENALTY : 0);
            cost = Math.min(before, latest);
            declines = 0;
        } else if (last == Result.UNANSWERED) {
            latest = Math.max(latest, silence);
            cost = Math.max(cost, silence);
        } else if (last != Result.REJECTED) {
            cost = latest = latency + PENALTY;
        }
    }

    /** A oneway send gets no answer that could end an old failure to connect [ST-25]. */
    void handedOver(long now) {
        boolean isCutOff = last == Result.REFUSED || last == Result.UNREACHED;
        boolean mayBeIsolated = attemptedAt != NEVER && span(attemptedAt, now) < MAX_ISOLATION;
        if (!isCutOff || mayBeIsolated) return;
        last = null;
        cost = latest = 0;
    }

    private boolean confirmed() {
        return last == Result.STORED || last == Result.UNSAFE;
    }

    boolean failing() {
        return last == Result.FAILED || last == Result.REFUSED || last == Result.UNREACHED;
    }

    private boolean failingOrBusy() {
        return failing() || last == Result.BUSY;
    }

    /** [ST-7] */
    boolean wasBusy(long now) {
        return busyAt != NEVER && span(busyAt, now) < BUSY_MEMORY;
    }

    /** Whether the broker has room, and stores messages at its usual speed [ST-7]. */
    boolean steady(long tolerance, long now) {
        boolean stores = confirmed() && declines == 0 && !wasBusy(now);
        return stores && silence(now) <= 2 * latest + tolerance;
    }

    private long silence(long now) {
        return silentSince == NEVER ? 0 : Math.min(span(silentSince, now), MAX_COST);
    }

    long currentCost(long now) {
        return Math.max(cost, silence(now));
    }

    long expectedCost(long now) {
        return Math.max(latest, silence(now));
    }

    /** The cost with which this broker is a standard for the others, or Long.MAX_VALUE [ST-7]. */
    long standard(long now) {
        if (failingOrBusy() || declines > 0) return Long.MAX_VALUE;
        return Math.max(expectedCost(now), wasBusy(now) ? PENALTY : 0);
    }

    /** [ST-9, ST-10] */
    boolean isolated(long threshold, long now, long selectionCount) {
        if (threshold == Rule.NO_THRESHOLD) return false;
        long c = currentCost(now) + (failingOrBusy() ? threshold : 0);
        long longest =
                last == Result.REFUSED && silentSince == NEVER ? REFUSED_ISOLATION : MAX_ISOLATION;
        long duration = Math.min(Math.max(0, c * (c - threshold) / threshold), longest);
        return attemptedAt != NEVER && span(attemptedAt, now) < duration
                || selectionCount - selections < duration / 1000;
    }
}
