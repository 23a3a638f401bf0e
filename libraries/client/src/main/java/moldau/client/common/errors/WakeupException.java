package moldau.client.common.errors;

import moldau.client.common.KafkaException;

/// Another thread has called `wakeup`, which ended a waiting call.
public class WakeupException extends KafkaException {
    private static final long serialVersionUID = 1L;
}
