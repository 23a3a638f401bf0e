package moldau.wire.batch;

import java.nio.ByteBuffer;
import moldau.wire.Errors;

/// A Moldau extension for the schema registry's topic: a batch that is appended only at the offset that its writer
/// expects.
///
/// Producers normally send a base offset of 0. This batch carries the expected log end offset plus one instead. A
/// broker without the extension rejects any base offset but 0, and so never appends the batch unchecked.
public final class ConditionalBatch {
    public static final String TOPIC = "_schemas";
    /// The error code if the log end offset is not the expected one.
    public static final short NOT_THERE = Errors.OFFSET_OUT_OF_RANGE;
    public static final long ANYWHERE = -1;

    private ConditionalBatch() {}

    /// Stores the expected offset in the batch. The CRC stays valid, because it does not cover the base offset.
    public static void expect(ByteBuffer batch, long offset) {
        batch.putLong(batch.position(), offset + 1);
    }

    /// Resets the base offset to 0, which turns a conditional batch into an ordinary one.
    ///
    /// @return the offset that it expected, or [#ANYWHERE]
    public static long take(ByteBuffer batch) {
        if (batch.remaining() < Long.BYTES || batch.getLong(batch.position()) <= 0) return ANYWHERE;
        long expected = batch.getLong(batch.position()) - 1;
        batch.putLong(batch.position(), 0);
        return expected;
    }
}
