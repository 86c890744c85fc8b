package sidestep;

import static sidestep.FaultItem.span;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import sidestep.Action.Kind;
import sidestep.FaultItem.Result;

/**
 * One send: each method takes an event and returns the next action. Callers hold the lock of the
 * rule. Spec: spec/strict/send.md.
 */
final class Send {
    enum RouteQueryFailure { UNKNOWN_TOPIC, NO_NAME_SERVER, CONNECT_FAILED, TIMED_OUT, BAD_ANSWER }

    static final class Attempt {
        Topic.Place place;
        boolean open = true;
        long limit;
        private long start, answeredAt = FaultItem.NEVER;
        private boolean counts = true, triedBefore, repetition, heldUp;
    }

    private static final long MIN_TIME = 10, MAX_DELAY = 100, FIRST_PAUSE = 100, MAX_PAUSE = 1000;
    private static final int BUSY = 2, GO_AWAY = 1500;
    private static final List<Integer> RETRIED = Arrays.asList(
                                               1, 2, 14, 16, 17, 29, 204, 205, 215, 1500),
                                       REFUSING = Arrays.asList(16, 17, 204, 205),
                                       OUTDATED = Arrays.asList(14, 16, 17, 29);

    final long end;
    final List<Attempt> attempts = new ArrayList<>();
    final List<String> tried = new ArrayList<>();
    /** The route query that the send waits for, or null. */
    Kind routeQuery;
    RouteQueryFailure routeQueryFailure;
    /** The attempt whose error a failed send ends with. */
    Attempt erredLast;
    /** When the send needs its timer. */
    long due;
    /** Whether handedOver() follows each attempt. Until then, the broker owes no answer. */
    boolean reportsHandOvers;

    private final Rule rule;
    private final Topic topic;
    private final boolean oneway, retryNotOk, mayPause;
    private final long timeout, cap, allowed;
    private final Set<String> refused = new HashSet<>();
    private long now, resumeAt, pause = FIRST_PAUSE;
    private int attemptsBeforePause, errorCode;
    private Integer status;
    private Seen error;
    private Attempt failedLast;
    private boolean needsNoPause, finalError, stale, refresh, refreshAtEnd, wasOverdue;

    Send(Rule rule, Topic topic, boolean oneway, long start, long timeout, int retries,
            boolean retryNotOk, long userCap) {
        this.rule = rule;
        this.topic = topic;
        this.oneway = oneway;
        this.retryNotOk = retryNotOk;
        this.timeout = timeout;
        mayPause = retries > 0; // [ST-32]
        end = start + timeout; // [ST-18]
        allowed = oneway ? 1 : 1L + Math.max(0, retries); // [ST-19]
        cap = Math.max(MIN_TIME, userCap > 0 ? userCap : timeout / allowed); // [ST-20]
    }

    /** Whether a broker's error code leads to another attempt [ST-28]. */
    static boolean isRetried(int code) {
        return RETRIED.contains(code);
    }

    // ---- events ----

    Action begin(long time) {
        now = time;
        return topic.turn.isEmpty() ? firstRouteQuery(Kind.QUERY_ROUTE) : next(); // [ST-17]
    }

    Action timer(long time) {
        advance(time);
        return next();
    }

    /** The topic already has the new route. `failure` is null if a route came. */
    Action routeQueryEnded(RouteQueryFailure failure, long time) {
        advance(time);
        boolean ownRoute = routeQuery == Kind.QUERY_ROUTE;
        routeQuery = null;
        resumeAt = 0;
        routeQueryFailure = failure;
        if (failure == null && !topic.turn.isEmpty()) refused.clear(); // [ST-29]
        // [ST-17]
        if (!attempts.isEmpty() || failure == null && !topic.turn.isEmpty()) return next();
        return ownRoute && failure == RouteQueryFailure.UNKNOWN_TOPIC
                ? firstRouteQuery(Kind.QUERY_TEMPLATE)
                : noRoute();
    }

    /** The caller was interrupted, or has cancelled the send [ST-34]. */
    Action stop(Kind ending, long time) {
        advance(time);
        return finish(ending, 0);
    }

    /** The attempt's wait begins anew [ST-22]. */
    void handedOver(Attempt attempt, long time) {
        attempt.start = time;
        attempt.answeredAt = FaultItem.NEVER;
        rule.item(attempt.place.broker).expectAnswer(time);
        // The client may send after a hook has used up the timeout. That request gets its chance.
        long latest = time < end ? end : time + timeout;
        due = Math.max(due, Math.min(time + attempt.limit, latest));
    }

    /** The attempt's wait ends. observed() follows when the hooks have seen the answer. */
    void answerArrived(Attempt attempt, long time) {
        attempt.answeredAt = time;
        rule.item(attempt.place.broker).silentSince = FaultItem.NEVER;
    }

    Action observed(Attempt attempt, Seen seen, int code, long time) {
        advance(time);
        if (seen == Seen.HANDED_OFF) { // only of a oneway send [ST-22]
            if (rule.items.containsKey(attempt.place.broker))
                rule.item(attempt.place.broker).handedOver(now);
            attempt.open = false;
            return finish(Kind.HANDED_OVER, 0);
        }
        close(attempt, seen.result(code));
        // [ST-19]
        attempt.counts = !seen.noConnection() && seen != Seen.NO_ADDRESS && seen != Seen.NO_TIME;
        // [ST-33]
        if (seen == Seen.BROKER_ERROR && code == GO_AWAY && !attempt.repetition && !finalError
                && left() >= MIN_TIME) {
            attempt.counts = false;
            return attempt(attempt.place, attempt);
        }
        if (seen == Seen.ANSWER) { // [ST-27]
            status = code;
            if (code == 0 || !retryNotOk) return finish(Kind.ANSWERED, code);
        } else {
            noteError(attempt, seen, code);
        }
        failedLast = attempt;
        needsNoPause = seen == Seen.CLOSED_REUSED || seen == Seen.FORBIDDEN;
        return next();
    }

    /** [ST-26] */
    private void advance(long time) {
        now = time;
        if (now - due > MAX_DELAY) attempts.forEach(attempt -> attempt.heldUp = true);
    }

    /** [ST-25] */
    private void close(Attempt attempt, Result result) {
        attempt.open = false;
        if (result == Result.REJECTED && attempt.triedBefore
                || result == Result.UNANSWERED && attempt.heldUp)
            result = Result.NEUTRAL;
        if (oneway && result == Result.NEUTRAL) return;
        FaultItem item = rule.item(attempt.place.broker);
        if (oneway) {
            item.start(attempt.start, rule.selections);
            item.expectAnswer(attempt.start);
        }
        long waitedUntil = attempt.answeredAt == FaultItem.NEVER ? now : attempt.answeredAt;
        long latency = attempt.heldUp ? 0 : span(attempt.start, waitedUntil);
        item.record(result, latency, now);
        // [ST-36]
        if (result == Result.STORED || result == Result.UNSAFE)
            rule.usualWait = Math.min(latency, FaultItem.MAX_COST);
    }

    private void noteError(Attempt attempt, Seen seen, int code) {
        boolean coded = seen == Seen.BROKER_ERROR,
                outdated = seen == Seen.NO_ADDRESS || coded && OUTDATED.contains(code);
        boolean perhapsOutdated = coded && (code == 1 || code == BUSY);
        // [ST-29]
        if (seen == Seen.NO_ADDRESS || coded && REFUSING.contains(code))
            refused.add(attempt.place.broker);
        refresh |= outdated || seen.noConnection(); // [ST-30]
        refreshAtEnd |= perhapsOutdated;
        stale |= outdated || perhapsOutdated; // [ST-31]
        if (finalError) return;
        erredLast = attempt;
        error = seen;
        errorCode = code;
        // [ST-28]
        finalError =
                coded ? !isRetried(code) : seen == Seen.BAD_ARGUMENT || seen == Seen.FLOW_CONTROL;
    }

    // ---- the next action: the six steps of the specification ----

    private Action next() {
        Attempt newest = null;
        long free = allowed;
        Set<String> excluded = new HashSet<>(refused);
        for (Attempt attempt : attempts) {
            if (attempt.counts) free--;
            if (attempt.open) excluded.add(attempt.place.broker);
            // [ST-22]
            if (attempt.open
                    && (newest == null || span(attempt.start, now) <= span(newest.start, now)))
                newest = attempt;
        }
        long wait = newest == null ? 0 : span(newest.start, now);
        // [ST-30]
        if (newest != null && wait >= newest.limit && !wasOverdue) refresh = wasOverdue = true;
        boolean canStart = left() >= MIN_TIME && free > 0 && !finalError;
        if (left() <= 0 || newest == null && !canStart) return fail(); // [ST-34]
        if (now < resumeAt)
            return waitFor(attempts.isEmpty() ? timeToQueryRoute() : resumeAt - now);
        routeQuery = null;
        resumeAt = 0;
        if (newest != null && wait < newest.limit) return waitFor(newest.limit - wait);
        if (!canStart) return waitFor(left());

        Rule.Choice choice = rule.select(topic, tried, excluded, now);
        if (choice == null && stale) return freshRoute();
        if (choice == null && newest == null) return fail();
        if (choice == null || newest != null && !worthACopy(choice.place.broker, newest)) {
            return waitFor(Math.max(MIN_TIME, Math.min(cap, left()) / 10)); // [ST-23]
        }
        int previous = tried.lastIndexOf(choice.place.broker);
        boolean again = previous >= 0 && attempts.get(previous) == failedLast;
        if (stale && (again || free == 1 && error == Seen.BROKER_ERROR && errorCode != BUSY))
            return freshRoute();
        if (previous >= attemptsBeforePause
                && (again ? !needsNoPause : failedLast != null && !failedLast.counts))
            return mayPause ? pause() : fail();
        rule.use(topic, choice);
        return attempt(choice.place, null);
    }

    /** [ST-23] */
    private boolean worthACopy(String broker, Attempt newest) {
        long wait = span(newest.start, now);
        if (wait <= 2 * rule.usualWait + rule.tolerance) return false;
        return rule.known(broker).muchFaster(
                rule.known(newest.place.broker), wait, Math.min(cap, left()), rule.tolerance, now);
    }

    private long left() {
        return Math.min(end - now, timeout); // the clock may go back
    }

    private Action attempt(Topic.Place place, Attempt repeated) {
        Attempt attempt = new Attempt();
        attempt.place = place;
        attempt.start = now;
        // [ST-21]
        attempt.limit = Math.min(cap, attempts.isEmpty() ? left() : left() - (left() + 3) / 4);
        attempt.repetition = repeated != null;
        attempt.triedBefore =
                repeated != null ? repeated.triedBefore : tried.contains(place.broker);
        attempts.add(attempt);
        tried.add(place.broker);
        if (!oneway) {
            FaultItem item = rule.item(place.broker);
            item.start(now, rule.selections);
            if (!reportsHandOvers) item.expectAnswer(now);
        }
        Action action = act(Kind.ATTEMPT, attempt.limit);
        action.attempt = attempt;
        return action;
    }

    private Action firstRouteQuery(Kind kind) {
        return left() < MIN_TIME ? fail() : queryRoute(kind, timeToQueryRoute());
    }

    /** [ST-18] */
    private long timeToQueryRoute() {
        return left() - MIN_TIME + 1;
    }

    /** [ST-31] */
    private Action freshRoute() {
        stale = refresh = refreshAtEnd = false;
        return queryRoute(Kind.QUERY_ROUTE, left() / 2);
    }

    private Action queryRoute(Kind kind, long limit) {
        routeQuery = kind;
        resumeAt = now + limit;
        return act(kind, limit);
    }

    /** [ST-32] */
    private Action pause() {
        resumeAt = now + Math.min(pause, left() / 2);
        pause = Math.min(2 * pause, MAX_PAUSE);
        attemptsBeforePause = attempts.size();
        return waitFor(resumeAt - now);
    }

    private Action waitFor(long ms) {
        return act(Kind.WAIT, Math.min(ms, left()));
    }

    private Action act(Kind kind, long limit) {
        Action action = new Action(kind);
        action.limit = limit;
        action.refresh = refresh;
        refresh = false;
        due = now + limit;
        return action;
    }

    /** [ST-17] */
    private Action noRoute() {
        return finish(Kind.CLIENT_ERROR,
                routeQueryFailure == RouteQueryFailure.NO_NAME_SERVER ? 10004 : 10005);
    }

    /** [ST-35] */
    private Action fail() {
        // [ST-18]
        if (attempts.isEmpty()) return left() < MIN_TIME ? finish(Kind.CALL_TIMEOUT, 0) : noRoute();
        Seen last = !finalError && attempts.stream().anyMatch(attempt -> attempt.open) ? Seen.SILENT
                                                                                       : error;
        if (last == Seen.BROKER_ERROR) return finish(Kind.BROKER_ERROR, errorCode);
        if (last == Seen.NO_TIME) return finish(Kind.CALL_TIMEOUT, 0);
        if (last == Seen.NO_ADDRESS || last == Seen.BAD_ARGUMENT || last == Seen.FLOW_CONTROL
                || last == Seen.FORBIDDEN)
            return finish(Kind.CLIENT_ERROR, 10003);
        return finish(Kind.CLIENT_ERROR,
                last == Seen.SILENT                           ? 10002
                        : last != null && last.noConnection() ? 10001
                                                              : -1);
    }

    private Action finish(Kind ending, int code) {
        for (Attempt attempt : attempts) {
            if (!attempt.open) continue;
            close(attempt, Result.UNANSWERED); // [ST-25]
            // [ST-36]
            if (ending == Kind.CLIENT_ERROR && status == null)
                rule.usualWait = Math.min(timeout, FaultItem.MAX_COST);
        }
        refresh |= refreshAtEnd;
        Action action = act(status != null ? Kind.ANSWERED : ending, 0); // [ST-27]
        action.code = status != null ? status : code;
        return action;
    }
}
