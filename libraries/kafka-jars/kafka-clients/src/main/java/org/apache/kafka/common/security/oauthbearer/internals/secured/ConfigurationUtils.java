package org.apache.kafka.common.security.oauthbearer.internals.secured;

import java.util.Map;
import org.apache.kafka.common.config.ConfigException;

/// Confluent's serializers create this class first when they set up OAuth for a schema registry. We lack the rest of
/// Apache's package, so this is the place to say so.
public final class ConfigurationUtils {
    /// @throws ConfigException always
    public ConfigurationUtils(Map<String, ?> settings) {
        this(settings, null);
    }

    /// @throws ConfigException always
    public ConfigurationUtils(Map<String, ?> settings, String mechanism) {
        throw new ConfigException("Moldau's replacement for kafka-clients does not have Apache's internal OAuth"
                + " classes. In Confluent's serializers, use basic.auth.credentials.source, or set"
                + " bearer.auth.credentials.source to STATIC_TOKEN or CUSTOM. OAUTHBEARER for brokers is supported.");
    }
}
