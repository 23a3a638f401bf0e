package moldau.streams;

import java.util.Locale;

/// The values of `group.protocol`. Instances assign their tasks by the classic protocol with either.
public enum GroupProtocol {
    CLASSIC,
    STREAMS;

    public final String name = name();

    /// Whatever the case of its letters.
    public static GroupProtocol of(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT));
    }
}
