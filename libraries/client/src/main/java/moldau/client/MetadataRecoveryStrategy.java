package moldau.client;

import java.util.Locale;

/// The values of `metadata.recovery.strategy`, which says what a client does when no known broker responds.
public enum MetadataRecoveryStrategy {
    NONE, REBOOTSTRAP;

    public final String name = name().toLowerCase(Locale.ROOT);

    public static MetadataRecoveryStrategy forName(String name) {
        return valueOf(String.valueOf(name).toUpperCase(Locale.ROOT));
    }
}
