package org.apache.kafka.common.security.oauthbearer.internals.secured;

import org.apache.kafka.common.security.oauthbearer.JwtValidatorException;

/// Finds the claims in a JWT, which stay in Base64. See [ConfigurationUtils].
public final class SerializedJwt {
    private final String payload;

    public SerializedJwt(String token) {
        String[] parts = token == null ? new String[0] : token.strip().split("\\.");
        if (parts.length != 3 || parts[0].isBlank() || parts[1].isBlank()) {
            throw new JwtValidatorException("A JWT must have three parts, separated by dots.");
        }
        this.payload = parts[1].strip();
    }

    public String getPayload() {
        return payload;
    }
}
