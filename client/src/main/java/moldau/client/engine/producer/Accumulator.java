package moldau.client.engine.producer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import moldau.client.Event;
import moldau.client.Receipt;
import moldau.client.net.Leaders;
import moldau.wire.batch.Batch;
import moldau.wire.batch.BatchBuilder;

/// What a producer has been given and has not finished with: records gather in the batches of their
/// partitions' lanes. Guarded by the lock of [BatchSender], which takes whole batches out.
final class Accumulator {
    private static final int BUILDERS_KEPT_MAX = 64;

    private final SendLimits limits;
    private final Partitioning partitioning;
    private final LongSupplier nowNanos;
    private final Map<String, Map<Integer, BatchQueue>> lanes = new HashMap<>();
    private final LinkedHashSet<ProducerBatch> alive = new LinkedHashSet<>();
    private final ArrayDeque<BatchBuilder> builders = new ArrayDeque<>();
    private long bytesHeld;

    Accumulator(SendLimits limits, Partitioning partitioning, LongSupplier nowNanos) {
        this.nowNanos = nowNanos;
        this.limits = limits;
        this.partitioning = partitioning;
    }

    /// The ways to all partitions, by topic.
    Collection<Map.Entry<String, Map<Integer, BatchQueue>>> lanes() {
        return lanes.entrySet();
    }

    /// Batches that are neither written nor given up, the oldest first.
    List<ProducerBatch> alive() {
        return new ArrayList<>(alive);
    }

    boolean isEmpty() {
        return alive.isEmpty();
    }

    boolean isAlive(ProducerBatch batch) {
        return alive.contains(batch);
    }

    /// Whether batches were sent and may be written, though nobody has said so yet.
    boolean isUncertain() {
        for (var ofTopic : lanes.values()) {
            for (BatchQueue lane : ofTopic.values()) if (lane.isUncertain()) return true;
        }
        return false;
    }

    /// Has all batches that wait numbered from 0, under another id.
    void forgetNumbers() {
        for (var ofTopic : lanes.values()) {
            for (BatchQueue lane : ofTopic.values()) {
                lane.nextSequence = 0;
                lane.isBegun = false;
                for (ProducerBatch batch : lane.ready) {
                    batch.sequence = Batch.NO_SEQUENCE;
                    batch.isUncertain = false;
                }
            }
        }
    }

    /// Whether a record of so many bytes has to wait until others are gone. One alone never does.
    boolean isFullFor(long size) {
        return bytesHeld > 0 && bytesHeld + size > limits.bufferBytes();
    }

    /// Whether to send what there is rather than wait for more.
    boolean isPressed() {
        return bytesHeld > limits.bufferBytes() / 2;
    }

    private BatchQueue lane(Event event, Leaders.Topic topic, int size) {
        Map<Integer, BatchQueue> ofTopic = lanes.computeIfAbsent(topic.name(), _ -> new HashMap<>());
        int partition = partitioning.of(event, topic, ofTopic, size);
        BatchQueue lane = ofTopic.get(partition);
        if (lane == null) {
            lane = new BatchQueue(topic.name(), partition);
            ofTopic.put(partition, lane);
        }
        return lane;
    }

    /// What became of a record that was added.
    enum Added {
        /// It began a batch, so that somebody must see to its time.
        OPENS,
        /// Its batch takes no more, or the one before it.
        FILLS,
        JOINS
    }

    /// @param size of the record with the header of a batch, at most
    Added add(Event event, Leaders.Topic topic, long timestampMs, int size, Receipt receipt) {
        BatchQueue lane = lane(event, topic, size);
        int recordSize = size - Batch.HEADER_SIZE;
        boolean isFull = lane.filling != null
                && lane.filling.plainSize() + recordSize > limits.batchBytes();
        if (isFull) lane.seal();
        boolean opens = lane.filling == null;
        if (opens) {
            lane.filling = new ProducerBatch(lane, builder(), nowNanos.getAsLong());
            alive.add(lane.filling);
        }
        ProducerBatch batch = lane.filling;
        batch.append(event, timestampMs, receipt);
        batch.bytesHeld += size;
        bytesHeld += size;
        boolean fills = batch.plainSize() >= limits.batchBytes();
        if (fills) lane.seal();
        if (fills || isFull) return Added.FILLS;
        return opens ? Added.OPENS : Added.JOINS;
    }

    private BatchBuilder builder() {
        return builders.isEmpty() ? new BatchBuilder() : builders.pollLast();
    }

    /// Makes two of a batch that was refused as too large. They wait where it would have waited.
    void split(ProducerBatch batch) {
        ProducerBatch second = new ProducerBatch(batch.lane, builder(), batch.bornNanos);
        ProducerBatch first = new ProducerBatch(batch.lane, builder(), batch.bornNanos);
        batch.splitInto(first, second);
        alive.remove(batch);
        alive.add(first);
        alive.add(second);
        batch.lane.again(second);
        batch.lane.again(first);
    }

    /// A batch is written, or given up.
    void forget(ProducerBatch batch) {
        bytesHeld -= batch.bytesHeld;
        alive.remove(batch);
    }

    /// Gives everything up.
    ///
    /// @return what was alive
    List<ProducerBatch> clear() {
        List<ProducerBatch> all = alive();
        alive.clear();
        bytesHeld = 0;
        for (var ofTopic : lanes.values()) {
            for (BatchQueue lane : ofTopic.values()) {
                lane.filling = null;
                lane.ready.clear();
            }
        }
        return all;
    }

    /// Takes back a builder whose batch is built, for another.
    ///
    /// @return whether it is kept; else it is the caller's to close
    boolean keep(BatchBuilder builder) {
        if (builders.size() >= BUILDERS_KEPT_MAX) return false;
        builders.addLast(builder);
        return true;
    }

    void closeBuilders() {
        while (!builders.isEmpty()) builders.pollLast().close();
    }
}
