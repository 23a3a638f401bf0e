package moldau.client.common.errors;

/// The group is rebalancing, so the member has to rejoin.
public class RebalanceInProgressException extends ApiException {
    private static final long serialVersionUID = 1L;

    public RebalanceInProgressException() {
    }

    public RebalanceInProgressException(String message) {
        super(message);
    }

    public RebalanceInProgressException(Throwable cause) {
        super(cause);
    }

    public RebalanceInProgressException(String message, Throwable cause) {
        super(message, cause);
    }
}
