package moldau.client.common.errors;

/// The transaction is not in a state in which this could be done.
public class InvalidTxnStateException extends ApiException {
    private static final long serialVersionUID = 1L;

    public InvalidTxnStateException(String message) {
        super(message);
    }
}
