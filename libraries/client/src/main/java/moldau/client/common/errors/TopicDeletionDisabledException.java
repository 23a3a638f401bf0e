package moldau.client.common.errors;

/// The cluster's settings forbid deleting topics.
public class TopicDeletionDisabledException extends ApiException {
    private static final long serialVersionUID = 1L;

    public TopicDeletionDisabledException() {
    }

    public TopicDeletionDisabledException(String message) {
        super(message);
    }

    public TopicDeletionDisabledException(String message, Throwable cause) {
        super(message, cause);
    }
}
