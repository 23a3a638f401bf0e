package moldau.streams.errors;

/// The store asked for cannot answer now. Its subclasses say whether asking again helps.
public class InvalidStateStoreException extends StreamsException {
    private static final long serialVersionUID = 1;

    public InvalidStateStoreException(String message) {
        super(message);
    }

    public InvalidStateStoreException(String message, Throwable cause) {
        super(message, cause);
    }

    public InvalidStateStoreException(Throwable cause) {
        super(cause);
    }
}
