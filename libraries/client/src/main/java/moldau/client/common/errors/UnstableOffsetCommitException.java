package moldau.client.common.errors;

/// An open transaction is committing these offsets, so they cannot be returned yet.
public class UnstableOffsetCommitException extends RetriableException {
    private static final long serialVersionUID = 1L;

    public UnstableOffsetCommitException(String message) {
        super(message);
    }
}
