package moldau.client.common.errors;

/// The request is not the next one of its share session.
public class InvalidShareSessionEpochException extends RetriableException {
    private static final long serialVersionUID = 1L;

    public InvalidShareSessionEpochException(String message) {
        super(message);
    }
}
