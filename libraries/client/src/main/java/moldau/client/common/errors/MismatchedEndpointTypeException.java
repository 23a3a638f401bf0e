package moldau.client.common.errors;

/// The client expected a broker and reached a controller, or the reverse.
public class MismatchedEndpointTypeException extends ApiException {
    private static final long serialVersionUID = 1L;

    public MismatchedEndpointTypeException(String message) {
        super(message);
    }
}
