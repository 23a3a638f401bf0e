package moldau.streams.errors;

/// No store has that name.
public class UnknownStateStoreException extends InvalidStateStoreException {
    private static final long serialVersionUID = 1;

    public UnknownStateStoreException(String message) {
        super(message);
    }

    public UnknownStateStoreException(String message, Throwable cause) {
        super(message, cause);
    }
}
