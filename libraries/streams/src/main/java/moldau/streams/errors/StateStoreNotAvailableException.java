package moldau.streams.errors;

/// The store is closed. Look up its owner again.
public class StateStoreNotAvailableException extends InvalidStateStoreException {
    private static final long serialVersionUID = 1;

    public StateStoreNotAvailableException(String message) {
        super(message);
    }

    public StateStoreNotAvailableException(String message, Throwable cause) {
        super(message, cause);
    }
}
