package moldau.client.common.errors;

/// No topic has this id: it may have been deleted, or made anew under the same name.
public class UnknownTopicIdException extends InvalidMetadataException {
    private static final long serialVersionUID = 1L;

    public UnknownTopicIdException(String message) {
        super(message);
    }
}
