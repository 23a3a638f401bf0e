package moldau.client.common;

/// The protocol of a group.
public enum GroupType {
    UNKNOWN("Unknown"),
    CONSUMER("Consumer"),
    CLASSIC("Classic"),
    SHARE("Share"),
    STREAMS("Streams");

    private final String text;

    GroupType(String text) {
        this.text = text;
    }

    /// Returns the type with this name, ignoring case.
    public static GroupType parse(String name) {
        for (GroupType each : values()) if (each.text.equalsIgnoreCase(name)) return each;
        return UNKNOWN;
    }

    @Override
    public String toString() {
        return text;
    }
}
