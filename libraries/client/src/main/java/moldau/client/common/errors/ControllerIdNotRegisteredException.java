package moldau.client.common.errors;

/// No controller with this id is registered.
public class ControllerIdNotRegisteredException extends ApiException {
    private static final long serialVersionUID = 1L;

    public ControllerIdNotRegisteredException(String message) {
        super(message);
    }

    public ControllerIdNotRegisteredException(String message, Throwable cause) {
        super(message, cause);
    }
}
