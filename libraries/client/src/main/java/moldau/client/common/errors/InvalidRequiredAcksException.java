package moldau.client.common.errors;

/// The value of `acks` is not -1, 0 or 1.
public class InvalidRequiredAcksException extends InvalidConfigurationException {
    private static final long serialVersionUID = 1L;

    public InvalidRequiredAcksException(String message) {
        super(message);
    }
}
