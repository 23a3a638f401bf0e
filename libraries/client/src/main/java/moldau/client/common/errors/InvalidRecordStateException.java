package moldau.client.common.errors;

/// The record is not held by the member that acknowledges it.
public class InvalidRecordStateException extends ApiException {
    private static final long serialVersionUID = 1L;

    public InvalidRecordStateException(String message) {
        super(message);
    }
}
