package moldau.client.common.errors;

/// A batch is missing between the last one that the broker has stored and this one.
public class OutOfOrderSequenceException extends ApiException {
    private static final long serialVersionUID = 1L;

    public OutOfOrderSequenceException(String message) {
        super(message);
    }
}
