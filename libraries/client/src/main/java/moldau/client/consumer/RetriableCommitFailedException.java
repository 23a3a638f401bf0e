package moldau.client.consumer;

import moldau.client.common.errors.RetriableException;

/// A commit that nobody waited for did not get through; the next one may.
public class RetriableCommitFailedException extends RetriableException {
    private static final long serialVersionUID = 1L;

    public RetriableCommitFailedException(Throwable cause) {
        this("The offsets were not committed because of a retriable error. Commit the latest offsets again.", cause);
    }

    public RetriableCommitFailedException(String message) {
        super(message);
    }

    public RetriableCommitFailedException(String message, Throwable cause) {
        super(message, cause);
    }
}
