package moldau.client.common.errors;

/// The state of a share partition has a newer writer.
public class FencedStateEpochException extends ApiException {
    private static final long serialVersionUID = 1L;

    public FencedStateEpochException(String message) {
        super(message);
    }
}
