package moldau.client.common.errors;

import moldau.client.common.KafkaException;

/// A broker answered with an error, or the client would have had to if it had asked.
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
