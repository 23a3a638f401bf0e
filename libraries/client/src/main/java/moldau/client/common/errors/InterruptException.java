package moldau.client.common.errors;

import moldau.client.common.KafkaException;

/// The calling thread was interrupted; its interrupt status is set again.
public class InterruptException extends KafkaException {
    private static final long serialVersionUID = 1L;

    public InterruptException(InterruptedException cause) {
        super(cause);
        Thread.currentThread().interrupt();
    }

    public InterruptException(String message, InterruptedException cause) {
        super(message, cause);
        Thread.currentThread().interrupt();
    }

    public InterruptException(String message) {
        this(message, new InterruptedException());
    }
}
