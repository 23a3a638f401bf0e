package moldau.state.share;

/// What [Scheduling] has to know of one record.
///
/// @param key a hash of its key; [#NO_KEY] without one. Keys with equal hashes wait for each other, which breaks
///     no order
/// @param notBeforeMs the time in its header, since 1970; negative without one, and [#INVALID_TIME] if the record is
///     given up for it
/// @param dueInMs how long it is until it may be delivered; 0 or less if it may be
/// @param isExpired whether it is given up instead of delivered: it is too old, or its header has no valid time
public record RecordTraits(long offset, long key, long notBeforeMs, long dueInMs, boolean isExpired) {
    public static final long NO_KEY = 0;
    public static final long INVALID_TIME = -2;

    /// The records of one batch, which are decoded only as they are asked for: a compressed batch may have millions.
    @FunctionalInterface
    public interface Source {
        /// The first record at `offset` or behind it; null if there is none. Offsets never fall from call to call.
        RecordTraits from(long offset);

        /// Where the record lies that [#from] has returned last; null if reading it again would cost too much.
        default UpcomingRecord.Place place() {
            return null;
        }

        /// Whether to keep a copy of that record in memory instead of its position, while memory is plentiful.
        default boolean isWorthACopy() {
            return false;
        }

        /// A batch that holds only the record that [#from] has returned last; null if that cannot be had within
        /// about `bytesMax`.
        default byte[] copy(long bytesMax) {
            return null;
        }
    }
}
