package moldau.client.common.errors;

/// The cluster's subscription to client metrics has changed.
public class UnknownSubscriptionIdException extends ApiException {
    private static final long serialVersionUID = 1L;

    public UnknownSubscriptionIdException(String message) {
        super(message);
    }
}
