package moldau.state.share;

import moldau.base.fault.Malformed;

/// How far a record has come with a share group. The order is that of Kafka's codes.
///
/// ```text
///   AVAILABLE ──fetch──► ACQUIRED ──accept──► ACKNOWLEDGED
///       ▲                 │  │
///       └─release, expiry─┘  └─reject, last delivery──► (ARCHIVING ──dead letter──►) ARCHIVED
/// ```
public enum DeliveryState {
    AVAILABLE, ACQUIRED, ACKNOWLEDGED, ARCHIVING, ARCHIVED;

    private static final DeliveryState[] ALL = values();

    /// @throws Malformed if there is no such state
    public static DeliveryState of(byte code) {
        if (code < 0 || code >= ALL.length) throw new Malformed("delivery state " + code);
        return ALL[code];
    }

    public byte code() {
        return (byte) ordinal();
    }

    /// Whether nothing is left to be done for the record.
    public boolean isFinished() {
        return this == ACKNOWLEDGED || this == ARCHIVED;
    }
}
