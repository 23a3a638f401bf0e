package moldau.client.common.errors;

/// The group does not know the assignor that was asked for.
public class UnsupportedAssignorException extends ApiException {
    private static final long serialVersionUID = 1L;

    public UnsupportedAssignorException(String message) {
        super(message);
    }
}
