package moldau.client.common.errors;

/// No transaction coordinator knows this transactional id.
public class TransactionalIdNotFoundException extends ApiException {
    private static final long serialVersionUID = 1L;

    public TransactionalIdNotFoundException(String message) {
        super(message);
    }
}
