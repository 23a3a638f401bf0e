package moldau.streams.errors;

/// A store cannot be queried now. The subclass says whether a retry can help.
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
