package moldau.client.common.errors;

import moldau.client.common.KafkaException;

/// No name of a bootstrap server could be resolved in time.
public class BootstrapResolutionException extends KafkaException {
    private static final long serialVersionUID = 1L;

    public BootstrapResolutionException(String message) {
        super(message);
    }

    public BootstrapResolutionException(String message, Throwable cause) {
        super(message, cause);
    }
}
