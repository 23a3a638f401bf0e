package moldau.broker.tier;

import java.util.LinkedHashMap;
import java.util.Map;
import moldau.base.Printable;
import moldau.log.tier.TieredId;

/// The partitions of one event loop whose last upload failed. Each has its own entry, so that the uploads of other
/// partitions do not hide its failure.
final class UploadFailures {
    /// A failure without a retry in this time means that nothing needs uploading.
    static final long RETRIED_WITHIN_MS = 300_000;

    private record Failure(String reason, long atMs) {}

    /// The oldest failure comes first.
    private final LinkedHashMap<TieredId, Failure> failures = new LinkedHashMap<>();

    void failed(TieredId partition, String reason, long nowMs) {
        failures.remove(partition);
        failures.put(partition, new Failure(reason, nowMs));
        expire(nowMs);
    }

    /// A segment waits, but is not tried again until the remains of its failed uploads are deleted.
    void heldBack(TieredId partition, long nowMs) {
        Failure last = failures.get(partition);
        failed(partition, last == null ? "the remains of failed uploads cannot be deleted" : last.reason, nowMs);
    }

    /// The partition has uploaded a segment, or is no longer led here.
    void forget(TieredId partition) {
        failures.remove(partition);
    }

    /// Returns the latest failure with its partition, or null if there is none.
    String latest(long nowMs) {
        expire(nowMs);
        Map.Entry<TieredId, Failure> last = failures.lastEntry();
        return last == null ? null : Printable.escape(last.getValue().reason + " (partition " + last.getKey() + ")");
    }

    private void expire(long nowMs) {
        while (!failures.isEmpty() && nowMs - failures.firstEntry().getValue().atMs >= RETRIED_WITHIN_MS) {
            failures.pollFirstEntry();
        }
    }
}
