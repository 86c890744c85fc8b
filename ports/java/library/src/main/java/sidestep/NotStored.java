package sidestep;

/**
 * A note on the exception of a failed send: no broker has the message. It is a suppressed
 * exception, so that the exception itself keeps the class that applications catch.
 */
final class NotStored extends Exception {
    private static final long serialVersionUID = 1;
    private static final int DEEPEST_CAUSE = 100; // causes may form a circle

    private NotStored() {
        super("No broker has stored this message.", null, false, false);
    }

    static <T extends Throwable> T mark(T error) {
        // Several sends can share one exception, such as that of a route query.
        if (!hasNote(error)) error.addSuppressed(new NotStored());
        return error;
    }

    /** Whether the error or one of its causes has the note. */
    static boolean marks(Throwable error) {
        for (int depth = 0; error != null && depth < DEEPEST_CAUSE; depth++) {
            if (hasNote(error)) return true;
            error = error.getCause();
        }
        return false;
    }

    private static boolean hasNote(Throwable error) {
        for (Throwable note : error.getSuppressed()) {
            if (note instanceof NotStored) return true;
        }
        return false;
    }
}
