package moldau.client.common.security.oauthbearer;

import moldau.client.common.KafkaException;

/// No token could be retrieved.
public class JwtRetrieverException extends KafkaException {
    private static final long serialVersionUID = 1L;

    public JwtRetrieverException(String message) {
        super(message);
    }

    public JwtRetrieverException(Throwable cause) {
        super(cause);
    }

    public JwtRetrieverException(String message, Throwable cause) {
        super(message, cause);
    }
}
