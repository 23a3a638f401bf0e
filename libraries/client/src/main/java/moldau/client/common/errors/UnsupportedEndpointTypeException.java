package moldau.client.common.errors;

/// Controllers do not answer this; ask brokers.
public class UnsupportedEndpointTypeException extends ApiException {
    private static final long serialVersionUID = 1L;

    public UnsupportedEndpointTypeException(String message) {
        super(message);
    }
}
