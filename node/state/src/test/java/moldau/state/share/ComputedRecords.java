package moldau.state.share;

import java.util.function.LongFunction;

/// The records of a test's log, which are computed from their offsets. Their copies are so many empty bytes.
record ComputedRecords(LongFunction<RecordTraits> traits, int copyBytes) implements RecordTraits.Source {
    @Override
    public RecordTraits from(long offset) {
        return traits.apply(offset);
    }

    @Override
    public byte[] copy(long bytesMax) {
        return copyBytes > bytesMax ? null : new byte[copyBytes];
    }
}
