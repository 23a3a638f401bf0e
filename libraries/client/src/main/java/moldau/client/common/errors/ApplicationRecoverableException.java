package moldau.client.common.errors;

/// This client can go no further, but a new one in its place can.
public abstract class ApplicationRecoverableException extends ApiException {
    private static final long serialVersionUID = 1L;

    public ApplicationRecoverableException() {
    }

    public ApplicationRecoverableException(String message) {
        super(message);
    }

    public ApplicationRecoverableException(Throwable cause) {
        super(cause);
    }

    public ApplicationRecoverableException(String message, Throwable cause) {
        super(message, cause);
    }
}
