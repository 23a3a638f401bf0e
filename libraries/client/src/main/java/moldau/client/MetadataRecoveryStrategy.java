package moldau.client;

import java.util.Locale;

/// The values of `metadata.recovery.strategy`: what a client does when no broker that it knows answers.
public enum MetadataRecoveryStrategy {
    NONE, REBOOTSTRAP;

    public final String name = name().toLowerCase(Locale.ROOT);

    public static MetadataRecoveryStrategy forName(String name) {
        return valueOf(String.valueOf(name).toUpperCase(Locale.ROOT));
    }
}
