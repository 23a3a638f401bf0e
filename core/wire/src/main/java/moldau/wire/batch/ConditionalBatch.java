package moldau.wire.batch;

import java.nio.ByteBuffer;
import moldau.wire.Errors;

/// Ours, for the topic of the schema registry alone: a batch that is appended only where its writer expects it.
///
/// Producers send 0 as the base offset. Such a batch has there one more than the offset at which the log must end. A
/// broker that does not know this refuses it, as it does every base offset but 0, and so never takes it unchecked.
public final class ConditionalBatch {
    public static final String TOPIC = "_schemas";
    /// The answer if the log ends elsewhere.
    public static final short NOT_THERE = Errors.OFFSET_OUT_OF_RANGE;
    public static final long ANYWHERE = -1;

    private ConditionalBatch() {}

    /// The base offset lies outside of the checksum.
    public static void expect(ByteBuffer batch, long offset) {
        batch.putLong(batch.position(), offset + 1);
    }

    /// Makes an ordinary batch of it.
    ///
    /// @return the offset that it expected, or [#ANYWHERE]
    public static long take(ByteBuffer batch) {
        if (batch.remaining() < Long.BYTES || batch.getLong(batch.position()) <= 0) return ANYWHERE;
        long expected = batch.getLong(batch.position()) - 1;
        batch.putLong(batch.position(), 0);
        return expected;
    }
}
