package moldau.client.common.errors;

/// Controllers do not serve this request. Send it to a broker.
public class UnsupportedEndpointTypeException extends ApiException {
    private static final long serialVersionUID = 1L;

    public UnsupportedEndpointTypeException(String message) {
        super(message);
    }
}
