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
        return new LagTotal(lags.stream().mapToLong(each -> Math.max(0, each.records())).sum(),
                lags.stream().anyMatch(each -> each.records() < 0),
                lags.stream().mapToLong(PartitionLag::notDue).sum(),
                lags.stream().mapToLong(PartitionLag::behindMs).reduce(0, Math::max),
                lags.stream().anyMatch(each -> each.behindMs() < 0),
                lags.stream().mapToLong(PartitionLag::leftMs).filter(each -> each >= 0).min().orElse(Retention.NEVER));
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
