package moldau.client;

/// No broker could be reached, or none answered in time. The message names the addresses tried. Also what a
/// thread is told that was interrupted while it waited; its interrupt status is set again.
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

    /// Sets the interrupt status of this thread.
    public static Unreachable interrupted() {
        Thread.currentThread().interrupt();
        return new Unreachable("interrupted", true);
    }

    public boolean isInterruption() {
        return isInterruption;
    }
}
