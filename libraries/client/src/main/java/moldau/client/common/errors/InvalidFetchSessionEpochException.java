package moldau.client.common.errors;

/// Requests of one fetch session came out of turn; the client begins a new one.
public class InvalidFetchSessionEpochException extends RetriableException {
    private static final long serialVersionUID = 1L;

    public InvalidFetchSessionEpochException() {
    }

    public InvalidFetchSessionEpochException(String message) {
        super(message);
    }
}
