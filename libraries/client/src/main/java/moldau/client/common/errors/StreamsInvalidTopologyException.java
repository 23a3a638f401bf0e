package moldau.client.common.errors;

/// The coordinator cannot run that topology.
public class StreamsInvalidTopologyException extends ApiException {
    private static final long serialVersionUID = 1L;

    public StreamsInvalidTopologyException(String message) {
        super(message);
    }
}
