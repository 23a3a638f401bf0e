package moldau.client.net;

/// Lets a caller with a timer of its own repeat a blocking call, so that no thread sleeps between the attempts. Within
/// [#attempt], a call gives up where it would otherwise [Links#pause].
public final class CallerRetries {

    private static final ThreadLocal<CallerRetries> CURRENT = new ThreadLocal<>();

    private final long beganMs;
    private boolean isWanted;

    /// @param beganMs when the call was made, by [Links#nowMs]
    public CallerRetries(long beganMs) {
        this.beganMs = beganMs;
    }

    public void attempt(Runnable call) {
        isWanted = false;
        CURRENT.set(this);
        try {
            call.run();
        } finally {
            CURRENT.remove();
        }
    }

    /// Whether the last attempt gave up instead of pausing, so that its outcome is not final.
    public boolean isWanted() {
        return isWanted;
    }

    /// @return false if this thread has to pause and retry by itself
    static boolean request() {
        CallerRetries current = CURRENT.get();
        if (current != null) current.isWanted = true;
        return current != null;
    }

    /// Returns when the first attempt of this thread's call began.
    static long beganMs(long attemptBeganMs) {
        return CURRENT.get() instanceof CallerRetries current ? current.beganMs : attemptBeganMs;
    }
}
