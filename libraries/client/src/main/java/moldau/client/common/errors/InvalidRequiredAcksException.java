package moldau.client.common.errors;

/// The number of acknowledgements asked for is none of -1, 0 and 1.
public class InvalidRequiredAcksException extends InvalidConfigurationException {
    private static final long serialVersionUID = 1L;

    public InvalidRequiredAcksException(String message) {
        super(message);
    }
}
