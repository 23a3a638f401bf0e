package moldau.wire.batch;

/// Sequence numbers of idempotent producers: after 2^31-1 comes 0 (KIP-98).
public final class Sequence {
    private Sequence() {}

    /// `sequence` advanced by `count` records.
    ///
    /// @param count at least 0
    public static int plus(int sequence, int count) {
        assert sequence >= 0 : sequence;
        assert count >= 0 : count;
        return (sequence + count) & Integer.MAX_VALUE;
    }
}
