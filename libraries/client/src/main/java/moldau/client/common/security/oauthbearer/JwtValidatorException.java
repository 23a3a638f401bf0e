package moldau.client.common.security.oauthbearer;

import moldau.client.common.KafkaException;

/// A token is invalid.
public class JwtValidatorException extends KafkaException {
    private static final long serialVersionUID = 1L;

    public JwtValidatorException(String message) {
        super(message);
    }

    public JwtValidatorException(Throwable cause) {
        super(cause);
    }

    public JwtValidatorException(String message, Throwable cause) {
        super(message, cause);
    }
}
