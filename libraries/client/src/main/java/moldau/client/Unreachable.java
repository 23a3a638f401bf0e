package moldau.client;

/// No broker could be reached, or none responded in time. The message names the addresses that were tried. It is also
/// thrown to a thread that is interrupted while it waits, and that thread's interrupt status is set again.
public final class Unreachable extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean isInterruption;

    public Unreachable(String message) {
        this(message, false);
    }

    private Unreachable(String message, boolean isInterruption) {
        super(message);
        this.isInterruption = isInterruption;
    }

    /// Creates the exception for an interrupted wait, and sets this thread's interrupt status.
    public static Unreachable interrupted() {
        Thread.currentThread().interrupt();
        return new Unreachable("interrupted", true);
    }

    public boolean isInterruption() {
        return isInterruption;
    }
}
