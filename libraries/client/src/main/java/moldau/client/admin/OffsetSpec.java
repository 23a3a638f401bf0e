package moldau.client.admin;

/// Which offset of a partition is wanted.
public class OffsetSpec {
    /// After the last record that can be read.
    public static OffsetSpec latest() {
        return new LatestSpec();
    }

    /// Of the first record that is still there.
    public static OffsetSpec earliest() {
        return new EarliestSpec();
    }

    /// Of the first record that is as late.
    public static OffsetSpec forTimestamp(long timestamp) {
        return new TimestampSpec(timestamp);
    }

    /// Of the record with the latest time.
    public static OffsetSpec maxTimestamp() {
        return new MaxTimestampSpec();
    }

    /// The first that is on the broker's own disk (KIP-405).
    public static OffsetSpec earliestLocal() {
        return new EarliestLocalSpec();
    }

    /// The last that is in the remote storage (KIP-1005).
    public static OffsetSpec latestTiered() {
        return new LatestTieredSpec();
    }

    /// The first that is not in the remote storage yet (KIP-1023).
    public static OffsetSpec earliestPendingUpload() {
        return new EarliestPendingUploadSpec();
    }

    /// As the protocol says it.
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
