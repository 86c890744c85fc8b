package sidestep.adapter;

/** A case or request that cannot be executed. The message names the bad part. */
final class CaseError extends RuntimeException {
    private static final long serialVersionUID = 1;

    CaseError(String message) {
        super(message);
    }
}
