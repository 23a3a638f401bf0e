package moldau.client.common.errors;

/// There is no coordinator at the moment, or not yet.
public class CoordinatorNotAvailableException extends RefreshRetriableException {
    public static final CoordinatorNotAvailableException INSTANCE =
            new CoordinatorNotAvailableException(null);

    private static final long serialVersionUID = 1L;

    public CoordinatorNotAvailableException(String message) {
        super(message);
    }

    public CoordinatorNotAvailableException(String message, Throwable cause) {
        super(message, cause);
    }
}
