package moldau.client.common.errors;

/// A fetch session's requests arrived out of order. The client starts a new session.
public class InvalidFetchSessionEpochException extends RetriableException {
    private static final long serialVersionUID = 1L;

    public InvalidFetchSessionEpochException() {
    }

    public InvalidFetchSessionEpochException(String message) {
        super(message);
    }
}
