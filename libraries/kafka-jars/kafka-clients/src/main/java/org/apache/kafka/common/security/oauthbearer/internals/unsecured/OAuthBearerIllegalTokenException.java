package org.apache.kafka.common.security.oauthbearer.internals.unsecured;

import org.apache.kafka.common.KafkaException;

/// The claims of a token cannot be read.
public class OAuthBearerIllegalTokenException extends KafkaException {
    private static final long serialVersionUID = 1;

    OAuthBearerIllegalTokenException(String message, Throwable cause) {
        super(message, cause);
    }
}
