package moldau.client.consumer;

import java.util.Locale;

/// How members of a group share partitions out: among themselves, or as the broker says.
public enum GroupProtocol {
    CLASSIC("CLASSIC"),
    CONSUMER("CONSUMER");

    public final String name;

    GroupProtocol(String name) {
        this.name = name;
    }

    /// By its name in the setting `group.protocol`, in any case.
    public static GroupProtocol of(String name) {
        if (name == null) {
            throw new IllegalArgumentException("The group protocol must be classic or consumer, not null");
        }
        return valueOf(name.toUpperCase(Locale.ROOT));
    }
}
