package moldau.client.common.errors;

/// The cluster knows no controller of that id.
public class ControllerIdNotRegisteredException extends ApiException {
    private static final long serialVersionUID = 1L;

    public ControllerIdNotRegisteredException(String message) {
        super(message);
    }

    public ControllerIdNotRegisteredException(String message, Throwable cause) {
        super(message, cause);
    }
}
