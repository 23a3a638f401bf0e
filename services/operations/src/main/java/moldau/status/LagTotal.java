package moldau.status;

import java.util.Collection;

/// The lag of a group over its partitions.
///
/// @param knownRecords the sum of the lags that are known
/// @param knownBehindMs the largest lag in time that is known
/// @param leftMs how long until retention may delete an unread record; -1 if it does not
public record LagTotal(long knownRecords, boolean hasUnknownLag, long notDue, long knownBehindMs, boolean hasUnknownAge,
        long leftMs) {
    /// A time lag up to this value is reported as unknown if some partitions could not be measured, because they may be
    /// far behind.
    private static final long LATE_MS = 60_000;

    public static LagTotal of(Collection<PartitionLag> lags) {
        long records = 0;
        long notDue = 0;
        long behindMs = 0;
        long leftMs = Retention.NEVER;
        boolean hasUnknownLag = false;
        boolean hasUnknownAge = false;
        for (PartitionLag each : lags) {
            records += Math.max(0, each.records());
            notDue += each.notDue();
            behindMs = Math.max(behindMs, each.behindMs());
            if (each.leftMs() >= 0 && (leftMs < 0 || each.leftMs() < leftMs)) leftMs = each.leftMs();
            hasUnknownLag |= each.records() < 0;
            hasUnknownAge |= each.behindMs() < 0;
        }
        return new LagTotal(records, hasUnknownLag, notDue, behindMs, hasUnknownAge, leftMs);
    }

    /// Returns -1 unless the lag of every partition is known.
    long records() {
        return hasUnknownLag ? PartitionLag.UNKNOWN : knownRecords;
    }

    /// Returns the time lag, or -1 if the measured partitions look healthy but others are unknown.
    long behindMs() {
        return hasUnknownAge && knownBehindMs <= LATE_MS ? PartitionLag.UNKNOWN : knownBehindMs;
    }

    /// Returns the number of records as commands print it.
    public String text() {
        return (hasUnknownLag ? "at least " : "") + knownRecords;
    }
}
