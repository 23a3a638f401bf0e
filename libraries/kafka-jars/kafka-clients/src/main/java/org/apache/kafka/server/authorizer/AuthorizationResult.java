package org.apache.kafka.server.authorizer;

/// The answer to an [Action].
public enum AuthorizationResult {
    ALLOWED,
    DENIED
}
