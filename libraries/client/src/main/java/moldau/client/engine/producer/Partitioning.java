package moldau.client.engine.producer;

import java.util.HashMap;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import moldau.base.Random;
import moldau.base.Saturating;
import moldau.base.settings.Settings;
import moldau.client.Event;
import moldau.client.config.ProducerSettings;
import moldau.client.net.Leaders;
import moldau.wire.batch.Batch;

/// Chooses the partition of a record that names none. A key is hashed, as in Kafka. Records without a key stick to one
/// partition for a batch (KIP-480), preferring partitions with short queues (KIP-794) and, if configured, leaders in
/// the client's rack (KIP-1123). The [Accumulator]'s monitor guards it.
final class Partitioning {
    private static final String IN_TURNS = "org.apache.kafka.clients.producer.RoundRobinPartitioner";

    private final boolean inTurns;
    private final boolean ignoresKeys;
    private final boolean isAdaptive;
    private final long availableNanos;
    private final int batchBytes;
    /// Null if racks do not matter.
    private final String rack;
    private final IntFunction<String> racks;
    private final Random random;
    private final LongSupplier nowNanos;
    private final Map<String, Sticky> sticky = new HashMap<>();
    /// The sticky state that chose the last record's partition, or null if its key or the program did.
    private Sticky latest;

    /// Where records without a key go for now, and how many bytes went there.
    private static final class Sticky {
        final String topic;
        int partition = -1;
        long bytes = Integer.MAX_VALUE;

        Sticky(String topic) {
            this.topic = topic;
        }
    }

    /// @param racks returns a broker's rack by its id
    Partitioning(Settings settings, IntFunction<String> racks, Random random, LongSupplier nowNanos) {
        inTurns = settings.isGiven(ProducerSettings.PARTITIONER_CLASS);
        ignoresKeys = settings.get(ProducerSettings.PARTITIONER_IGNORE_KEYS);
        isAdaptive = settings.get(ProducerSettings.PARTITIONER_ADAPTIVE_PARTITIONING_ENABLE);
        long availableMs = settings.get(ProducerSettings.PARTITIONER_AVAILABILITY_TIMEOUT_MS);
        availableNanos = isAdaptive && availableMs > 0
                ? Saturating.nanos(Saturating.plus(availableMs, settings.get(ProducerSettings.LINGER_MS)))
                : Saturating.NEVER;
        batchBytes = Math.max(1, settings.get(ProducerSettings.BATCH_SIZE));
        rack = settings.get(ProducerSettings.PARTITIONER_RACK_AWARE)
                ? settings.get(ProducerSettings.CLIENT_RACK) : null;
        this.racks = racks;
        this.random = random;
        this.nowNanos = nowNanos;
    }

    /// @throws IllegalArgumentException if the settings ask for a class that is not there
    static void check(Settings settings) {
        String wanted = settings.text(ProducerSettings.PARTITIONER_CLASS).orElse(IN_TURNS);
        if (wanted.equals(IN_TURNS)) return;
        throw new IllegalArgumentException("partitioner.class " + wanted + " cannot be loaded by this client,"
                + " which knows " + IN_TURNS + "; name the partition of each record instead");
    }

    /// Returns the record's partition.
    ///
    /// @param lanes the batch queues of the topic's partitions that have been written to
    /// @param size an upper bound of the record's size
    int of(Event event, Leaders.Topic topic, Map<Integer, BatchQueue> lanes, int size) {
        Sticky before = latest;
        latest = null;
        if (event.partition() >= 0) return event.partition();
        if (event.key() != null && !ignoresKeys && !inTurns) {
            return Murmur2.partition(event.key(), topic.partitions());
        }
        boolean isSameTopic = before != null && before.topic.equals(event.topic());
        Sticky here = isSameTopic ? before : sticky.computeIfAbsent(event.topic(), Sticky::new);
        if (inTurns) {
            here.partition = withLeader(topic, (here.partition + 1) % topic.partitions());
        } else if (here.bytes + size > batchBytes || here.partition >= topic.partitions()) {
            here.partition = another(topic, lanes);
            here.bytes = Batch.HEADER_SIZE;
        }
        latest = here;
        return here.partition;
    }

    /// Charges the last record's actual size to its sticky partition. The estimated size would leave batches of small
    /// records half empty.
    void took(int bytes) {
        if (latest != null) latest.bytes += bytes;
    }

    /// Chooses the next sticky partition. Adaptive partitioning takes the shorter queue of two random partitions, which
    /// spreads the load without comparing all queues.
    private int another(Leaders.Topic topic, Map<Integer, BatchQueue> lanes) {
        int one = available(topic, lanes);
        if (!isAdaptive) return one;
        int other = available(topic, lanes);
        return waiting(lanes.get(other)) < waiting(lanes.get(one)) ? other : one;
    }

    private static int waiting(BatchQueue lane) {
        return lane == null ? 0 : lane.ready.size();
    }

    /// Returns a random partition, skipping those whose oldest batch has exceeded the availability timeout unless all
    /// have.
    private int available(Leaders.Topic topic, Map<Integer, BatchQueue> lanes) {
        int near = rack == null ? -1 : inRack(topic, lanes);
        if (near >= 0) return near;
        int first = random.below(topic.partitions());
        if (availableNanos == Long.MAX_VALUE) return withLeader(topic, first);
        for (int i = 0; i < topic.partitions(); i++) {
            int partition = (first + i) % topic.partitions();
            if (!isStuck(lanes.get(partition)) && topic.leader(partition) != Leaders.NOBODY) return partition;
        }
        return withLeader(topic, first);
    }

    private boolean isStuck(BatchQueue lane) {
        ProducerBatch oldest = lane == null ? null : lane.ready.peekFirst();
        return oldest != null && nowNanos.getAsLong() - oldest.bornNanos > availableNanos;
    }

    /// Returns a random available partition whose leader is in the client's rack, or -1 if there is none.
    private int inRack(Leaders.Topic topic, Map<Integer, BatchQueue> lanes) {
        int[] near = IntStream.range(0, topic.partitions())
                .filter(each -> rack.equals(racks.apply(topic.leader(each))) && !isStuck(lanes.get(each))).toArray();
        return near.length == 0 ? -1 : near[random.below(near.length)];
    }

    /// Returns the first partition from `first` on that has a leader, or `first` if none has.
    private static int withLeader(Leaders.Topic topic, int first) {
        for (int i = 0; i < topic.partitions(); i++) {
            int partition = (first + i) % topic.partitions();
            if (topic.leader(partition) != Leaders.NOBODY) return partition;
        }
        return first;
    }
}
