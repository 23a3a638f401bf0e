package moldau.client.consumer;

import moldau.client.common.errors.RetriableException;

/// An asynchronous commit failed for a temporary reason. A later commit may succeed.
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
