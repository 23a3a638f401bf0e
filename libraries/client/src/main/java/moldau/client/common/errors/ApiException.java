package moldau.client.common.errors;

import moldau.client.common.KafkaException;

/// An error that a broker has returned, or that the client has detected before sending the request.
public class ApiException extends KafkaException {
    private static final long serialVersionUID = 1L;

    public ApiException() {
    }

    public ApiException(String message) {
        super(message);
    }

    public ApiException(Throwable cause) {
        super(cause);
    }

    public ApiException(String message, Throwable cause) {
        super(message, cause);
    }
}
