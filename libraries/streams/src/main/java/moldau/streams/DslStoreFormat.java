package moldau.streams;

import java.util.Locale;

/// What the DSL's stores keep in addition to each value.
public enum DslStoreFormat {
    /// Nothing.
    PLAIN("PLAIN"),
    /// A timestamp.
    TIMESTAMPED("TIMESTAMPED"),
    /// A timestamp and headers.
    HEADERS("HEADERS");

    public final String name;

    DslStoreFormat(String name) {
        this.name = name;
    }

    /// Returns the format with this name, ignoring case.
    public static DslStoreFormat of(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT));
    }
}
