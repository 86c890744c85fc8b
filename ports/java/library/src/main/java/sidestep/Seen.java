package sidestep;

/** What the producer saw of an attempt. The names are the words `what` of spec/adapter.md. */
enum Seen {
    ANSWER,
    BROKER_ERROR,
    CONNECT_REFUSED,
    CONNECT_TIMED_OUT,
    NAME_NOT_RESOLVED,
    SEND_FAILED,
    UNDECODABLE,
    CLOSED_REUSED,
    SILENT,
    NO_ADDRESS,
    NO_TIME,
    BAD_ARGUMENT,
    FLOW_CONTROL,
    INTERRUPTED,
    CANCELLED,
    HANDED_OFF,
    /** Only this library has it: a CheckForbiddenHook has refused the broker. */
    FORBIDDEN;

    boolean noConnection() {
        return this == CONNECT_REFUSED || this == CONNECT_TIMED_OUT || this == NAME_NOT_RESOLVED;
    }

    /** Whether the broker may have stored the message, although no answer says so. */
    boolean mayHaveArrived() {
        return this == UNDECODABLE || this == CLOSED_REUSED || this == SILENT;
    }

    boolean endsConnection() {
        return noConnection() || this == CLOSED_REUSED;
    }

    /** [ST-2] */
    FaultItem.Result result(int code) {
        switch (this) {
            case ANSWER: return code == 0 ? FaultItem.Result.STORED : FaultItem.Result.UNSAFE;
            case BROKER_ERROR:
                return code == 1     ? FaultItem.Result.REJECTED
                        : code == 2  ? FaultItem.Result.BUSY
                        : code == 14 ? FaultItem.Result.FAILED
                                     : FaultItem.Result.DECLINED;
            case FORBIDDEN: return FaultItem.Result.DECLINED;
            case CONNECT_REFUSED: return FaultItem.Result.REFUSED;
            case CONNECT_TIMED_OUT:
            case NAME_NOT_RESOLVED:
            case SEND_FAILED: return FaultItem.Result.UNREACHED;
            case UNDECODABLE: return FaultItem.Result.FAILED;
            case SILENT:
            case INTERRUPTED:
            case CANCELLED: return FaultItem.Result.UNANSWERED;
            default: return FaultItem.Result.NEUTRAL;
        }
    }
}
