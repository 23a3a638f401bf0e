package moldau.state.share;

import java.util.function.LongFunction;

/// The records of a test's log, which are computed from their offsets. Their copies are so many empty bytes.
///
/// @param place of each of them; null if they have to be copied
record ComputedRecords(LongFunction<RecordTraits> traits, int copyBytes, UpcomingRecord.Place place)
        implements RecordTraits.Source, UpcomingRecord.Loader {
    ComputedRecords(LongFunction<RecordTraits> traits, int copyBytes) {
        this(traits, copyBytes, null);
    }

    @Override
    public RecordTraits from(long offset) {
        return traits.apply(offset);
    }

    @Override
    public byte[] copy(long bytesMax) {
        return copyBytes > bytesMax ? null : new byte[copyBytes];
    }

    @Override
    public UpcomingRecord.Loaded load(UpcomingRecord entry) {
        if (entry.copy() == null && !entry.place().equals(place)) return null;
        return new UpcomingRecord.Loaded(from(entry.offset()), new byte[copyBytes]);
    }
}
