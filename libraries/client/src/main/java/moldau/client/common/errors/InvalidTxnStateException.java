package moldau.client.common.errors;

/// The transaction's current state does not allow this operation.
public class InvalidTxnStateException extends ApiException {
    private static final long serialVersionUID = 1L;

    public InvalidTxnStateException(String message) {
        super(message);
    }
}
