package moldau.client.common.errors;

/// The leader is new, and cannot report its end offset yet.
public class OffsetNotAvailableException extends RetriableException {
    private static final long serialVersionUID = 1L;

    public OffsetNotAvailableException(String message) {
        super(message);
    }
}
