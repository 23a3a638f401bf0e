package moldau.client.common.errors;

/// The client has exceeded a quota.
public class ThrottlingQuotaExceededException extends RetriableException {
    private static final long serialVersionUID = 1L;

    private final int throttleTimeMs;

    public ThrottlingQuotaExceededException(String message) {
        this(0, message);
    }

    public ThrottlingQuotaExceededException(int throttleTimeMs, String message) {
        super(message);
        this.throttleTimeMs = throttleTimeMs;
    }

    /// Returns how long the client should wait before it retries.
    public int throttleTimeMs() {
        return throttleTimeMs;
    }
}
