package moldau.client.common.errors;

/// The cluster asks for other metrics by now.
public class UnknownSubscriptionIdException extends ApiException {
    private static final long serialVersionUID = 1L;

    public UnknownSubscriptionIdException(String message) {
        super(message);
    }
}
