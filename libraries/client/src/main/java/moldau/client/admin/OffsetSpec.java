package moldau.client.admin;

/// Selects which offset of a partition to look up.
public class OffsetSpec {
    /// Selects the offset after the last readable record.
    public static OffsetSpec latest() {
        return new LatestSpec();
    }

    /// Selects the first offset of the log.
    public static OffsetSpec earliest() {
        return new EarliestSpec();
    }

    /// Selects the first record at or after this time.
    public static OffsetSpec forTimestamp(long timestamp) {
        return new TimestampSpec(timestamp);
    }

    /// Selects the record with the largest timestamp.
    public static OffsetSpec maxTimestamp() {
        return new MaxTimestampSpec();
    }

    /// Selects the first offset on the broker's own disk (KIP-405).
    public static OffsetSpec earliestLocal() {
        return new EarliestLocalSpec();
    }

    /// Selects the last offset in remote storage (KIP-1005).
    public static OffsetSpec latestTiered() {
        return new LatestTieredSpec();
    }

    /// Selects the first offset that is not in remote storage yet (KIP-1023).
    public static OffsetSpec earliestPendingUpload() {
        return new EarliestPendingUploadSpec();
    }

    /// Returns the timestamp field of a ListOffsets request, in which negative values select the special offsets.
    long timestamp() {
        return switch (this) {
            case TimestampSpec at -> at.timestamp;
            case EarliestSpec _ -> -2;
            case MaxTimestampSpec _ -> -3;
            case EarliestLocalSpec _ -> -4;
            case LatestTieredSpec _ -> -5;
            case EarliestPendingUploadSpec _ -> -6;
            default -> -1;
        };
    }

    public static class LatestSpec extends OffsetSpec {}

    public static class EarliestSpec extends OffsetSpec {}

    public static class MaxTimestampSpec extends OffsetSpec {}

    public static class EarliestLocalSpec extends OffsetSpec {}

    public static class LatestTieredSpec extends OffsetSpec {}

    public static class EarliestPendingUploadSpec extends OffsetSpec {}

    public static class TimestampSpec extends OffsetSpec {
        private final long timestamp;

        TimestampSpec(long timestamp) {
            this.timestamp = timestamp;
        }
    }
}
