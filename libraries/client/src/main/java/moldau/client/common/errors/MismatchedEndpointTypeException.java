package moldau.client.common.errors;

/// A broker was taken for a controller, or a controller for a broker.
public class MismatchedEndpointTypeException extends ApiException {
    private static final long serialVersionUID = 1L;

    public MismatchedEndpointTypeException(String message) {
        super(message);
    }
}
