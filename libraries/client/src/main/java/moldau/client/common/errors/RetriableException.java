package moldau.client.common.errors;

/// A failure that a retry may fix.
public abstract class RetriableException extends ApiException {
    private static final long serialVersionUID = 1L;

    public RetriableException() {
    }

    public RetriableException(String message) {
        super(message);
    }

    public RetriableException(Throwable cause) {
        super(cause);
    }

    public RetriableException(String message, Throwable cause) {
        super(message, cause);
    }
}
