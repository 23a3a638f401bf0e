package moldau.streams.errors;

/// The store has moved to another instance. Look up its owner again.
public class StateStoreMigratedException extends InvalidStateStoreException {
    private static final long serialVersionUID = 1;

    public StateStoreMigratedException(String message) {
        super(message);
    }

    public StateStoreMigratedException(String message, Throwable cause) {
        super(message, cause);
    }
}
