package moldau.tables.round;

import java.util.SortedMap;

/// What the cluster says of a topic at the beginning of a round.
///
/// @param id empty if the brokers have no topic ids
/// @param tombstoneMs how long compaction keeps a tombstone at least; -1 if the topic is not compacted
/// @param seenMs a time before which every record below the ends was written, and no later record
public record TopicState(String name, String id, SortedMap<Integer, Range> partitions, long tombstoneMs, long seenMs) {
    /// @param end the last stable offset
    /// @param highWatermark beyond `end` while a transaction is open
    /// @param validEnd up to which the log still has what the table has read; `end` unless it was truncated
    public record Range(long start, long end, long highWatermark, long validEnd) {
        /// The `validEnd` of a log that does not know the leader epoch of the table's last record.
        public static final long UNKNOWN = -1;

        public Range validUpTo(long offset) {
            return new Range(start, end, highWatermark, Math.min(offset, validEnd));
        }
    }
}
