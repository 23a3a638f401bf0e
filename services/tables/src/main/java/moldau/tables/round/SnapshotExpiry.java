package moldau.tables.round;

import java.time.Duration;
import org.apache.iceberg.DataOperations;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableProperties;

/// Decides when a table's snapshots expire.
///
/// @param keepMs how long a snapshot stays after a later one has replaced it
public record SnapshotExpiry(TableMetadata table, long keepMs) {
    private static final long USUAL_KEEP_MS = Duration.ofHours(1).toMillis();
    private static final int SWEEPS_PER_RETENTION = 6;

    /// The table's owner and the writer's may both have a reason to keep a snapshot, so the longer time counts.
    ///
    /// @param askedMs what the writer was told; -1 if nothing
    public static SnapshotExpiry of(TableMetadata table, long askedMs) {
        long keepMs = Math.max(askedMs, table.propertyAsLong(TableProperties.MAX_SNAPSHOT_AGE_MS, -1));
        return new SnapshotExpiry(table, keepMs < 0 ? USUAL_KEEP_MS : keepMs);
    }

    public boolean isEnabled() {
        return table.propertyAsBoolean(TableProperties.GC_ENABLED, true);
    }

    /// Whether the table allows sweeps, and the last one is long enough ago.
    public boolean maySweep(TableRecord record, long nowMs) {
        return isEnabled() && table.currentSnapshot() != null
                && nowMs - record.sweptMs() >= keepMs / SWEEPS_PER_RETENTION;
    }

    /// A table that no longer changes is swept until the snapshots before its last change have expired. A merge is
    /// such a change, also another program's.
    public boolean hasFilesToExpire(TableRecord record) {
        long changedMs = table.snapshots().stream().filter(each -> !DataOperations.APPEND.equals(each.operation()))
                .mapToLong(Snapshot::timestampMillis).reduce(record.changedMs(), Math::max);
        return record.sweptMs() - changedMs <= keepMs;
    }

    /// The time before which snapshots expire. A query may have just begun on a snapshot that is days old, so its age
    /// counts from when the next one replaced it.
    public long expiryMs(long nowMs) {
        return table.snapshots().stream().mapToLong(Snapshot::timestampMillis).filter(ms -> ms <= nowMs - keepMs)
                .max().orElse(0);
    }
}
