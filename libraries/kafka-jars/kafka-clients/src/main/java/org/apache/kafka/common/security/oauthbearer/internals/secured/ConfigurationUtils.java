package org.apache.kafka.common.security.oauthbearer.internals.secured;

import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.util.Map;
import moldau.swap.wire.sasl.Urls;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.types.Password;

/// Reads settings for the bearer tokens of Confluent's serializers, which are built on this package of Apache's client.
public final class ConfigurationUtils {
    private final Map<String, ?> settings;

    public ConfigurationUtils(Map<String, ?> settings) {
        this.settings = settings;
    }

    /// Null if it is not set.
    @SuppressWarnings("unchecked")
    public <T> T get(String name) {
        return (T) settings.get(name);
    }

    public String validateString(String name) {
        return validateString(name, true);
    }

    /// The value without the spaces around it; null if it is missing or blank, and not required.
    public String validateString(String name, boolean isRequired) {
        Object value = settings.get(name);
        String text = value instanceof Password secret ? secret.value() : value == null ? "" : value.toString();
        if (!text.isBlank()) return text.strip();
        if (isRequired) throw new ConfigException(name + " is missing or empty, and OAuth needs it.");
        return null;
    }

    /// @throws ConfigException unless the JVM allows the URL, as it must for the token endpoint of brokers
    public URL validateUrl(String name) {
        String url = validateString(name);
        try {
            Urls.check(name, url);
            return URI.create(url).toURL();
        } catch (IllegalArgumentException | MalformedURLException refused) {
            throw new ConfigException(name + " cannot be used: " + refused.getMessage());
        }
    }
}
