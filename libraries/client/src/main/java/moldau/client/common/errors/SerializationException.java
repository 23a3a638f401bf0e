package moldau.client.common.errors;

import moldau.client.common.KafkaException;

/// An object could not be serialized or deserialized.
public class SerializationException extends KafkaException {
    private static final long serialVersionUID = 1L;

    public SerializationException() {
    }

    public SerializationException(String message) {
        super(message);
    }

    public SerializationException(Throwable cause) {
        super(cause);
    }

    public SerializationException(String message, Throwable cause) {
        super(message, cause);
    }
}
