package sidestep;

/** What a send asks for after an event. Spec: spec/adapter.md, "Actions". */
final class Action {
    /** The words from ANSWERED on are the endings of a send. */
    enum Kind {
        QUERY_ROUTE,
        QUERY_TEMPLATE,
        ATTEMPT,
        WAIT,
        ANSWERED,
        HANDED_OVER,
        CLIENT_ERROR,
        BROKER_ERROR,
        CALL_TIMEOUT,
        INTERRUPTED,
        CANCELLED
    }

    final Kind kind;
    /** After so many ms the send needs a timer. */
    long limit;
    /** Asks for a route query that nothing waits for. */
    boolean refresh;
    Send.Attempt attempt;
    int code;

    Action(Kind kind) {
        this.kind = kind;
    }

    boolean ends() {
        return kind.compareTo(Kind.ANSWERED) >= 0;
    }
}
