package moldau.client.common.errors;

/// The broker has as many share sessions as it may.
public class ShareSessionLimitReachedException extends RetriableException {
    private static final long serialVersionUID = 1L;

    public ShareSessionLimitReachedException(String message) {
        super(message);
    }
}
