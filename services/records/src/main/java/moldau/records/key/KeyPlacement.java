package moldau.records.key;

import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import moldau.client.Event;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.records.key.KeyEvidence.Sight;

/// Keeps a writer's [KeyPartitioning] of one topic up to date, and finds the other partitions that a tombstone has to
/// reach. It reads the topic only when a record needs that, and then blocks. Thread-safe.
public final class KeyPlacement {
    /// How long a finding holds. A topic that is written to for days may get its first keys from others meanwhile.
    private static final long TRUST_MS = 60_000;
    /// A search that has used up its bytes goes on after this pause.
    private static final long PAUSE_MS = 1_000;

    /// @param searchBytes how much of the topic one search for stray keys may read
    /// @param strayKeys how many of them are remembered
    public record Limits(long searchBytes, int strayKeys) {
        /// A remembered key takes about 70 bytes.
        public static final Limits OF_COMMAND = new Limits(Long.MAX_VALUE, 500_000);
        /// A request has to end soon, and a node serves many topics and callers.
        public static final Limits OF_SERVICE = new Limits(32 << 20, 1_000);
    }

    /// @param clock the client that has looked
    private record Finding(KeyPartitioning partitioning, ClusterAdmin clock, long atMs) {
        boolean isFresh() {
            return clock.nowMs() - atMs < TRUST_MS;
        }
    }

    private final Supplier<ClusterAdmin> admin;
    private final String topic;
    private final Limits limits;
    /// A writer that has a finding does not wait while another renews it.
    private final ReentrantLock renewal = new ReentrantLock();
    private volatile Finding found;
    /// Null before the first search.
    private StrayKeys strays;
    private long searchedMs;

    public KeyPlacement(Supplier<ClusterAdmin> admin, String topic, Limits limits) {
        this.admin = admin;
        this.topic = topic;
        this.limits = limits;
    }

    public static boolean isPlacedByKey(Event event) {
        return event.key() != null && event.partition() == Event.ANY;
    }

    /// Whether the record has to reach the other partitions of its key too.
    public static boolean needsSearch(Event event, int partitionCount) {
        return event.value() == null && isPlacedByKey(event) && partitionCount > 1;
    }

    /// @param named the partitioner that the user has named, or null
    public KeyPartitioning choose(KeyPartitioner named, int partitionCount) {
        if (named != null) return KeyPartitioning.given(named);
        if (partitionCount == 1) return KeyPartitioning.given(KeyPartitioner.JAVA);
        if (found == null) renewal.lock();
        else if (found.isFresh() || !renewal.tryLock()) return found.partitioning;
        try {
            if (found == null || !found.isFresh()) renew();
            return found.partitioning;
        } finally {
            renewal.unlock();
        }
    }

    private void renew() {
        try {
            ClusterAdmin reader = admin.get();
            KeyEvidence keys = StoredKeys.of(reader, topic).evidence();
            // A writer that can no longer see the keys goes on as it has begun.
            boolean goesOn = found != null && (keys.sight() == Sight.GONE || keys.sight() == Sight.CLOSED);
            found = new Finding(goesOn ? found.partitioning
                    : KeyPartitioning.decide(keys, () -> Compaction.of(reader, topic) == Compaction.ON),
                    reader, reader.nowMs());
        } catch (Refused | Unreachable e) {
            if (found == null) throw e;
            found = new Finding(found.partitioning, found.clock, found.clock.nowMs());
        }
    }

    /// Brings up to date what [#copiesOf] knows.
    public synchronized void search(KeyPartitioner partitioner) {
        TopicLogs logs = TopicLogs.of(admin.get(), topic);
        boolean isNew = strays == null || !strays.isOf(logs, partitioner);
        if (isNew) strays = new StrayKeys(logs, partitioner, limits.strayKeys);
        if (isNew || !strays.isBehind() || logs.admin().nowMs() - searchedMs >= PAUSE_MS) {
            strays.catchUp(logs, limits.searchBytes);
            if (strays.isBehind() && Compaction.of(logs.admin(), topic) != Compaction.OFF) strays.expectStrays();
            searchedMs = logs.admin().nowMs();
        }
    }

    /// Returns a tombstone for each further partition that may have its key, as of the last [#search].
    public synchronized List<Event> copiesOf(Event tombstone) {
        return strays.partitionsOf(tombstone.key()).stream().map(each -> inPartition(tombstone, each)).toList();
    }

    public static Event inPartition(Event event, int partition) {
        return new Event(event.topic(), partition, event.timestampMs(), event.key(), event.value(), event.headers());
    }
}
