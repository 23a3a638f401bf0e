package moldau.streams.errors;

/// The store moved to another instance: look up anew who has it.
public class StateStoreMigratedException extends InvalidStateStoreException {
    private static final long serialVersionUID = 1;

    public StateStoreMigratedException(String message) {
        super(message);
    }

    public StateStoreMigratedException(String message, Throwable cause) {
        super(message, cause);
    }
}
