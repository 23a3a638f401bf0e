package moldau.client.common.errors;

import moldau.client.common.KafkaException;

/// Another thread woke this one out of a call that would have gone on waiting.
public class WakeupException extends KafkaException {
    private static final long serialVersionUID = 1L;
}
