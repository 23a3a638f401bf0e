package moldau.client.common.errors;

/// Members of the group still read the topic whose offsets are to go.
public class GroupSubscribedToTopicException extends ApiException {
    private static final long serialVersionUID = 1L;

    public GroupSubscribedToTopicException(String message) {
        super(message);
    }
}
