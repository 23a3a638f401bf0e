package org.apache.kafka.common.security.oauthbearer.internals.unsecured;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.swap.base.fault.Malformed;
import moldau.swap.wire.sasl.JsonValue;

/// Replaces the internal Apache class through which Confluent's serializers read when a token expires.
public final class OAuthBearerUnsecuredJws {
    private OAuthBearerUnsecuredJws() {}

    /// Decodes a part of a JWT. Each claim becomes a number, a text or a list of texts.
    public static Map<String, Object> toMap(String part) {
        Map<String, Object> claims;
        try {
            claims = new HashMap<>(
                    JsonValue.object(new String(Base64.getUrlDecoder().decode(part), StandardCharsets.UTF_8)));
        } catch (IllegalArgumentException | Malformed unreadable) {
            throw new OAuthBearerIllegalTokenException("The claims are not Base64-encoded JSON.", unreadable);
        }
        claims.replaceAll((_, value) -> value instanceof List<?> many ? many.stream().map(String::valueOf).toList()
                : value instanceof Number ? value : String.valueOf(value));
        return claims;
    }
}
