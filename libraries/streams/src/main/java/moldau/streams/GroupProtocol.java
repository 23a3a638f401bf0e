package moldau.streams;

import java.util.Locale;

/// The values of `group.protocol`. Tasks are assigned by one of the instances, or by the broker (KIP-1071).
public enum GroupProtocol {
    CLASSIC,
    STREAMS;

    public final String name = name();

    /// Whatever the case of its letters.
    public static GroupProtocol of(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT));
    }
}
