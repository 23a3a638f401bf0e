package moldau.replay;

/// A replay cannot go on. The message says why, and what to do.
public final class ReplayFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    ReplayFailure(String message) {
        super(message);
    }
}
