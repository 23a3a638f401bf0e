package moldau.client.common.errors;

/// The id that the client knows for the topic is not the one that the broker knows.
public class InconsistentTopicIdException extends InvalidMetadataException {
    private static final long serialVersionUID = 1L;

    public InconsistentTopicIdException(String message) {
        super(message);
    }
}
