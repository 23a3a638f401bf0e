package moldau.client.common.errors;

/// The broker has reached its maximum number of share sessions.
public class ShareSessionLimitReachedException extends RetriableException {
    private static final long serialVersionUID = 1L;

    public ShareSessionLimitReachedException(String message) {
        super(message);
    }
}
