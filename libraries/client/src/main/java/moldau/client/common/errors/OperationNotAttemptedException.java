package moldau.client.common.errors;

/// Another part of the request failed, so this one was not tried.
public class OperationNotAttemptedException extends ApiException {
    private static final long serialVersionUID = 1L;

    public OperationNotAttemptedException(String message) {
        super(message);
    }
}
