package sidestep;

/**
 * A note on the exception of a failed send: no broker has the message. It is a suppressed
 * exception, so that the exception itself keeps the class that applications catch. The note has no
 * class of its own, because a program without this library may have to deserialize it.
 */
final class NotStored {
    private static final String TEXT = "No broker has stored this message.";
    private static final int DEEPEST_CAUSE = 100; // causes may form a circle

    private NotStored() {}

    static <T extends Throwable> T mark(T error) {
        // Several sends can share one exception, such as that of a route query.
        if (hasNote(error)) return error;
        Exception note = new Exception(TEXT);
        note.setStackTrace(new StackTraceElement[0]);
        error.addSuppressed(note);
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
            if (TEXT.equals(note.getMessage())) return true;
        }
        return false;
    }
}
