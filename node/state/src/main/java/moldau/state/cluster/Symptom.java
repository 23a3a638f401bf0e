package moldau.state.cluster;

/// What a broker has observed of a peer or of itself. The codes are those of its heartbeats.
public enum Symptom {
    /// Slower than usual, but not yet suspicious. Several late brokers at once mean overload.
    LATE(0),
    /// The peer has closed its connection, and nothing listens at its address.
    DEAD(1),
    /// The peer does not answer.
    SILENT(2),
    /// An event loop or a log directory of the broker itself hangs.
    STALLED(3),
    /// The broker itself holds up the writes that it leads.
    SLOW_LEADER(4);

    private final byte code;

    Symptom(int code) {
        this.code = (byte) code;
    }

    public byte code() {
        return code;
    }

    /// Decodes a symptom. An unknown code from a later release becomes [#LATE], which can block a failover but never
    /// cause one.
    public static Symptom of(byte code) {
        for (Symptom each : values()) if (each.code == code) return each;
        return LATE;
    }
}
