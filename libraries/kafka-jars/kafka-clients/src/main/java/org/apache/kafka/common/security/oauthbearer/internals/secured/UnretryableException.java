package org.apache.kafka.common.security.oauthbearer.internals.secured;

import org.apache.kafka.common.KafkaException;

/// Ends a [Retry] at once.
public class UnretryableException extends KafkaException {
    private static final long serialVersionUID = 1;

    public UnretryableException(Throwable cause) {
        super(cause);
    }
}
