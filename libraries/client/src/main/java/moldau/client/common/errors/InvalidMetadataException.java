package moldau.client.common.errors;

/// The client's metadata was out of date. The client refreshes it and retries.
public abstract class InvalidMetadataException extends RefreshRetriableException {
    private static final long serialVersionUID = 1L;

    public InvalidMetadataException() {
    }

    public InvalidMetadataException(String message) {
        super(message);
    }

    public InvalidMetadataException(Throwable cause) {
        super(cause);
    }

    public InvalidMetadataException(String message, Throwable cause) {
        super(message, cause);
    }
}
