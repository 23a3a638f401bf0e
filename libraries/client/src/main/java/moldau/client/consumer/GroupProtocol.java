package moldau.client.consumer;

import java.util.Locale;

/// The values of `group.protocol`. Members compute the assignment with `classic`, and the broker does with `consumer`.
public enum GroupProtocol {
    CLASSIC("CLASSIC"),
    CONSUMER("CONSUMER");

    public final String name;

    GroupProtocol(String name) {
        this.name = name;
    }

    /// Returns the protocol with this name, ignoring case.
    public static GroupProtocol of(String name) {
        if (name == null) {
            throw new IllegalArgumentException("The group protocol must be classic or consumer, not null");
        }
        return valueOf(name.toUpperCase(Locale.ROOT));
    }
}
