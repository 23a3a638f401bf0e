package moldau.client.common.errors;

/// The description of a topology could not be stored.
public class StreamsTopologyDescriptionUpdateFailedException extends ApiException {
    private static final long serialVersionUID = 1L;

    public StreamsTopologyDescriptionUpdateFailedException(String message) {
        super(message);
    }
}
