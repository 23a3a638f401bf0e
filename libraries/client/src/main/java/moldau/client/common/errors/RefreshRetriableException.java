package moldau.client.common.errors;

/// A failure that a retry may fix, after the client has refreshed its metadata.
public abstract class RefreshRetriableException extends RetriableException {
    private static final long serialVersionUID = 1L;

    public RefreshRetriableException() {
    }

    public RefreshRetriableException(String message) {
        super(message);
    }

    public RefreshRetriableException(Throwable cause) {
        super(cause);
    }

    public RefreshRetriableException(String message, Throwable cause) {
        super(message, cause);
    }
}
