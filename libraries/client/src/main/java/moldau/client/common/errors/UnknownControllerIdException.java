package moldau.client.common.errors;

/// The quorum knows no controller of that id.
public class UnknownControllerIdException extends ApiException {
    private static final long serialVersionUID = 1L;

    public UnknownControllerIdException(String message) {
        super(message);
    }
}
