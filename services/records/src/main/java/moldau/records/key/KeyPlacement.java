package moldau.records.key;

import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import moldau.client.Event;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.ClusterAdmin;

/// The rule by which Moldau's tools choose the partition of a key. The user may name a partitioner. Otherwise, that of
/// the topic's keys applies if it is evident, and Java's if it is not. A tombstone also goes to every other partition
/// that has its key.
///
/// It reads the topic only when a record needs that, and then blocks. Thread-safe.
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

    /// Where the keys of one write go.
    ///
    /// @param notice what the user should know; null if the keys are placed as Kafka's producer places them, and
    ///     nothing speaks against that
    public record Choice(KeyPartitioner partitioner, String notice) {
        /// Returns the record with the partition of its key, unless it names one or the producer will choose the same.
        public Event placed(Event event, int partitionCount) {
            if (!isPlacedByKey(event) || partitioner == KeyPartitioner.JAVA) return event;
            return inPartition(event, partitioner.partition(event.key(), partitionCount));
        }
    }

    private final Supplier<ClusterAdmin> admin;
    private final String topic;
    private final Limits limits;
    /// A writer that has a finding does not wait while another renews it.
    private final ReentrantLock renewal = new ReentrantLock();
    private volatile Choice found;
    private volatile long foundMs;
    /// Null before the first search, and if the user may not read the topic.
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
    public Choice choose(KeyPartitioner named, int partitionCount) {
        if (named != null) return new Choice(named, null);
        if (partitionCount == 1) return new Choice(KeyPartitioner.JAVA, null);
        if (found == null) renewal.lock();
        else if (nowMs() - foundMs < TRUST_MS || !renewal.tryLock()) return found;
        try {
            if (found == null || nowMs() - foundMs >= TRUST_MS) renew();
            return found;
        } finally {
            renewal.unlock();
        }
    }

    private void renew() {
        try {
            StoredKeys keys = StoredKeys.of(admin.get(), topic);
            // A topic that retention has emptied keeps the partitioner that it had.
            if (found == null || !keys.mayHaveMissedAll()) found = choice(keys);
        } catch (Refused | Unreachable e) {
            if (found == null) throw e;
        }
        foundMs = nowMs();
    }

    private Choice choice(StoredKeys keys) {
        PartitionerEvidence evidence = keys.evidence();
        if (evidence.doubt() == null) {
            return new Choice(evidence.partitioner(), evidence.partitioner() == KeyPartitioner.JAVA ? null
                    : "keys are placed by the partitioner '" + evidence.partitioner() + "', as those in " + topic
                            + " are");
        }
        return new Choice(KeyPartitioner.JAVA, !keys.contradict(KeyPartitioner.JAVA) ? null
                : "keys are placed by the partitioner 'java', although some in " + topic + " are not, so a key may end"
                        + " up in two partitions; the topic's partitioner is unknown, because " + evidence.doubt());
    }

    /// Brings up to date what [#copiesOf] knows.
    ///
    /// @return why a tombstone may miss a partition that has its key; null if it cannot
    public synchronized String search(KeyPartitioner partitioner) {
        TopicLogs logs = TopicLogs.of(admin.get(), topic);
        String consequence = ", so a tombstone misses its key if another client has put that into another partition";
        if (!logs.isReadable()) {
            strays = null;
            return "you may not read " + topic + consequence;
        }
        boolean isNew = strays == null || !strays.isOf(logs, partitioner);
        if (isNew) strays = new StrayKeys(logs, partitioner, limits.strayKeys);
        if (isNew || !strays.isBehind() || nowMs() - searchedMs >= PAUSE_MS) {
            strays.catchUp(logs, limits.searchBytes);
            searchedMs = nowMs();
        }
        if (!strays.mayMissSome()) return null;
        return "only a part of " + topic + " was searched" + consequence
                + "; moldau produce --tombstone searches all partitions that have a leader to their ends";
    }

    /// Returns a tombstone for each further partition that has its key, as of the last [#search].
    public synchronized List<Event> copiesOf(Event tombstone) {
        return strays == null ? List.of()
                : strays.partitionsOf(tombstone.key()).stream().map(each -> inPartition(tombstone, each)).toList();
    }

    private static Event inPartition(Event event, int partition) {
        return new Event(event.topic(), partition, event.timestampMs(), event.key(), event.value(), event.headers());
    }

    private long nowMs() {
        return admin.get().nowMs();
    }
}
