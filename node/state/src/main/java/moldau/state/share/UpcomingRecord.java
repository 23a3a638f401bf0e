package moldau.state.share;

/// One entry of the [UpcomingRecords]. It has either the place of a waiting record or a copy of it.
///
/// @param notBeforeMs the time in its header
/// @param copy a batch that holds only this record
public record UpcomingRecord(long notBeforeMs, long offset, Place place, byte[] copy) {
    /// Where a record lies within its batch, so that it can be read without the others.
    ///
    /// @param checksum tells whether the same bytes are still there
    public record Place(int position, int bytes, int checksum) {}

    /// A record that is ready to be delivered.
    ///
    /// @param batch holds only this record
    public record Loaded(RecordTraits traits, byte[] batch) {}

    /// Gets the records of entries, for one fetch.
    @FunctionalInterface
    public interface Loader {
        /// @return null if the record is no longer at its place
        Loaded load(UpcomingRecord entry);

        /// Whether it has taken so long that the event loop has to serve others.
        default boolean isOutOfTime() {
            return false;
        }
    }

    public UpcomingRecord {
        assert place == null != (copy == null) : offset;
    }

    /// About how large the record is in a response.
    int recordBytes() {
        return copy != null ? copy.length : place.bytes;
    }

    boolean isDueAfter(UpcomingRecord other) {
        return notBeforeMs != other.notBeforeMs ? notBeforeMs > other.notBeforeMs : offset > other.offset;
    }
}
