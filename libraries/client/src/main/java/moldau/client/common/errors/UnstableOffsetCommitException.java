package moldau.client.common.errors;

/// Offsets of a transaction that is still open stand in the way of the answer.
public class UnstableOffsetCommitException extends RetriableException {
    private static final long serialVersionUID = 1L;

    public UnstableOffsetCommitException(String message) {
        super(message);
    }
}
