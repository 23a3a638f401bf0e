package moldau.client.common.errors;

/// The same transactional id has another transaction that is still being ended.
public class ConcurrentTransactionsException extends RetriableException {
    private static final long serialVersionUID = 1L;

    public ConcurrentTransactionsException(String message) {
        super(message);
    }
}
