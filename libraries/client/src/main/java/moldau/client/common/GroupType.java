package moldau.client.common;

/// Which protocol a group keeps.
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

    /// By its name in the protocol, in any case.
    public static GroupType parse(String name) {
        for (GroupType each : values()) if (each.text.equalsIgnoreCase(name)) return each;
        return UNKNOWN;
    }

    @Override
    public String toString() {
        return text;
    }
}
