package moldau.client.common.errors;

/// A topic's offsets cannot be deleted while members of the group subscribe to it.
public class GroupSubscribedToTopicException extends ApiException {
    private static final long serialVersionUID = 1L;

    public GroupSubscribedToTopicException(String message) {
        super(message);
    }
}
