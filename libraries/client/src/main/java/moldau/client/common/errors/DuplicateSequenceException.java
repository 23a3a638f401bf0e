package moldau.client.common.errors;

/// The broker has this batch already.
public class DuplicateSequenceException extends ApiException {
    private static final long serialVersionUID = 1L;

    public DuplicateSequenceException(String message) {
        super(message);
    }
}
