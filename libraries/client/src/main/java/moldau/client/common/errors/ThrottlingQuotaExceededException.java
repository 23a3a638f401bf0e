package moldau.client.common.errors;

/// The client asks for more than its quota allows.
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

    /// How long the client should wait before it asks again.
    public int throttleTimeMs() {
        return throttleTimeMs;
    }
}
