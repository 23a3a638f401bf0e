package moldau.client.common.errors;

/// An offset that the log does not have, or cannot have.
public class InvalidOffsetException extends ApiException {
    private static final long serialVersionUID = 1L;

    public InvalidOffsetException(String message) {
        super(message);
    }

    public InvalidOffsetException(String message, Throwable cause) {
        super(message, cause);
    }
}
