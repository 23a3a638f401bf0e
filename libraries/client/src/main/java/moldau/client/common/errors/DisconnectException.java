package moldau.client.common.errors;

/// The connection closed before the response arrived.
public class DisconnectException extends RetriableException {
    public static final DisconnectException INSTANCE = new DisconnectException();

    private static final long serialVersionUID = 1L;

    public DisconnectException() {
    }

    public DisconnectException(String message) {
        super(message);
    }

    public DisconnectException(Throwable cause) {
        super(cause);
    }

    public DisconnectException(String message, Throwable cause) {
        super(message, cause);
    }
}
