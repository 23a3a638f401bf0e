package moldau.client.common.errors;

/// The controller refuses what a node says of itself.
public class InvalidRegistrationException extends ApiException {
    private static final long serialVersionUID = 1L;

    public InvalidRegistrationException(String message) {
        super(message);
    }
}
