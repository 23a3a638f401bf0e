package moldau.streams;

import java.util.Locale;

/// What stores of the DSL keep beside each value.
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

    /// The format named so, in any case of letters.
    public static DslStoreFormat of(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT));
    }
}
