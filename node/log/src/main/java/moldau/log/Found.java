package moldau.log;

import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;
import moldau.wire.batch.TooLargeToUnpack;

/// A record found by time. All three are -1 where there is none.
///
/// @param leaderEpoch of the leader that appended it
public record Found(long offset, long timestampMs, int leaderEpoch) {
    public static final Found NONE = new Found(-1, -1, -1);

    /// The first record of a batch that is at or after `fromOffset`, and whose time is `timestampMs` or later.
    ///
    /// @return null if there is none
    /// @throws moldau.base.fault.Malformed if the records cannot be read
    public static Found firstIn(Batch batch, Records records, long timestampMs, long fromOffset) {
        if (batch.maxTimestamp() < timestampMs) return null;
        try {
            for (records.over(batch); records.pass(); ) {
                if (records.timestamp() >= timestampMs && records.offset() >= fromOffset) {
                    return new Found(records.offset(), records.timestamp(), batch.leaderEpoch());
                }
            }
            return null;
        } catch (TooLargeToUnpack _) {
            // A consumer that starts at the beginning of the batch misses none of its records.
            return new Found(Math.max(batch.baseOffset(), fromOffset), batch.maxTimestamp(), batch.leaderEpoch());
        } finally {
            records.release();
        }
    }
}
