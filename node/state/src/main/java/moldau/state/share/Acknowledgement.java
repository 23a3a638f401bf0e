package moldau.state.share;

/// A member's acknowledgement of the offsets `first` to `last`, inclusive.
public record Acknowledgement(long first, long last, Kind kind) {
    /// In the order of Kafka's codes.
    public enum Kind {
        /// There is no record at this offset.
        GAP,
        ACCEPT,
        RELEASE,
        REJECT,
        /// The member needs more time.
        RENEW
    }

    public Acknowledgement {
        assert first <= last : first + " > " + last;
    }
}
