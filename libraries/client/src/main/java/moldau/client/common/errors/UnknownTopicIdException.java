package moldau.client.common.errors;

/// No topic has this id. The topic may have been deleted, or created again under the same name.
public class UnknownTopicIdException extends InvalidMetadataException {
    private static final long serialVersionUID = 1L;

    public UnknownTopicIdException(String message) {
        super(message);
    }
}
