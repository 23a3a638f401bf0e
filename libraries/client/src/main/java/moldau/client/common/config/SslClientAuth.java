package moldau.client.common.config;

import java.util.List;
import java.util.Locale;

/// The values of `ssl.client.auth`: whether a broker asks clients for a certificate.
public enum SslClientAuth {
    REQUIRED, REQUESTED, NONE;

    public static final List<SslClientAuth> VALUES = List.of(values());

    /// Parses a value. It returns [#NONE] for null, and null for an unknown value.
    public static SslClientAuth forConfig(String key) {
        if (key == null) return NONE;
        return VALUES.stream().filter(each -> each.name().equalsIgnoreCase(key)).findAny().orElse(null);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
