package moldau.streams;

import java.util.Locale;

/// The values of `group.protocol`. One of the instances assigns tasks with `classic`, and the broker does with
/// `streams` (KIP-1071).
public enum GroupProtocol {
    CLASSIC,
    STREAMS;

    public final String name = name();

    /// Returns the protocol with this name, ignoring case.
    public static GroupProtocol of(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT));
    }
}
