package moldau.client.engine.producer;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.LongSupplier;
import moldau.base.Checks;
import moldau.client.Event;
import moldau.client.Receipt;
import moldau.client.net.Leaders;
import moldau.wire.batch.Batch;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Codec;

/// What a producer has been given and has not finished with: records gather in the batches of their
/// partitions' lanes. Its monitor is the one lock of a producer.
final class Accumulator {
    /// So much unused room in the batches' arrays does not count against `buffer.memory`.
    private static final long FREE_SLACK_BYTES = 1 << 20;
    /// Batches wait uncompressed until they take this part of `buffer.memory`.
    private static final int PLAIN_DIVISOR = 16;

    private final SendLimits limits;
    private final Partitioning partitioning;
    private final LongSupplier nowNanos;
    private final Map<String, Map<Integer, BatchQueue>> lanes = new HashMap<>();
    /// The lanes that have had a batch since [#busyLanes] was last called.
    private final Map<String, Map<Integer, BatchQueue>> busy = new HashMap<>();
    private final LinkedHashSet<ProducerBatch> alive = new LinkedHashSet<>();
    private final SpareBuilders builders;
    /// Batches that are over, in the order in which their receipts are to hear of it.
    private List<BatchOutcome> finished = new ArrayList<>();
    /// Batches that were taken from `finished`, until their receipts have heard. An error may interrupt the telling.
    private final List<BatchOutcome> beingTold = new ArrayList<>();
    /// Of the record before, as most producers write to one topic.
    private Leaders.Topic lastTopic;
    private Map<Integer, BatchQueue> lastLanes;
    private BatchQueue lastLane;
    /// Null while no thread waits.
    private CountDownLatch change;
    /// See [#takeToCompress].
    private ProducerBatch toCompress;
    private long bytesHeld;
    private long slackBytes;
    private int flushing;
    private boolean isHurried;
    private boolean isClosed;

    Accumulator(SendLimits limits, Partitioning partitioning, LongSupplier nowNanos) {
        this.nowNanos = nowNanos;
        this.limits = limits;
        this.builders = new SpareBuilders(limits.bufferBytes());
        this.partitioning = partitioning;
    }

    /// The lanes that have batches, by topic. A producer pays nothing for partitions that it no longer writes to.
    Collection<Map.Entry<String, Map<Integer, BatchQueue>>> busyLanes() {
        for (var ofTopic : busy.values()) {
            ofTopic.values().removeIf(lane -> {
                lane.isListed = !lane.isIdle();
                return !lane.isListed;
            });
        }
        busy.values().removeIf(Map::isEmpty);
        assert !Checks.ALL || alive.stream().allMatch(each -> each.lane.isListed) : "I101: a batch would never be sent";
        return busy.entrySet();
    }

    /// Of the batches that are neither written nor given up.
    ProducerBatch oldest() {
        return alive.getFirst();
    }

    /// When the receipts of all records that have been added so far have heard of them. A batch that is over may not
    /// have been told of yet.
    CompletableFuture<Void> allTold() {
        var all = new ArrayList<CompletableFuture<Void>>(alive.size() + finished.size() + beingTold.size());
        for (ProducerBatch each : alive) all.add(each.done);
        for (BatchOutcome each : finished) all.add(each.batch().done);
        for (BatchOutcome each : beingTold) all.add(each.batch().done);
        return CompletableFuture.allOf(all.toArray(CompletableFuture[]::new));
    }

    long bytesHeld() {
        return bytesHeld;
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
                lane.writtenEnd = 0;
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
        return bytesHeld > 0 && size > freeBytes();
    }

    /// What the batches leave of `buffer.memory`. Spare arrays may take no more than that.
    long freeBytes() {
        return limits.bufferBytes() - bytesHeld - Math.max(0, slackBytes - FREE_SLACK_BYTES);
    }

    long spareBytes() {
        return builders.keptBytes();
    }

    /// Returns a latch that opens at the next [#signal]. Threads wait for it outside the monitor, because on Java 21 a
    /// virtual thread that waits inside keeps its carrier.
    CountDownLatch nextChange() {
        if (change == null) change = new CountDownLatch(1);
        return change;
    }

    /// Wakes the waiting threads, because there may be room, a transaction has ended, or the producer closes.
    void signal() {
        if (change != null) change.countDown();
        change = null;
    }

    /// Nobody gains if the batches that are there wait to be filled.
    void hurry() {
        isHurried = true;
    }

    void flushBegins() {
        flushing++;
    }

    void flushEnds() {
        assert flushing > 0;
        flushing--;
    }

    boolean isFlushing() {
        return flushing > 0;
    }

    /// Whether to send what there is rather than wait for more. A [#hurry] counts once.
    boolean takeHurry() {
        boolean was = isHurried;
        isHurried = false;
        return was || flushing > 0 || bytesHeld > limits.bufferBytes() / 2;
    }

    private BatchQueue lane(Event event, Leaders.Topic topic, int size) {
        if (topic != lastTopic) {
            lastTopic = topic;
            lastLanes = lanes.computeIfAbsent(topic.name(), _ -> new HashMap<>());
            lastLane = null;
        }
        int partition = partitioning.of(event, topic, lastLanes, size);
        if (lastLane != null && lastLane.partition() == partition) return lastLane;
        BatchQueue lane = lastLanes.get(partition);
        if (lane == null) {
            lane = new BatchQueue(topic.name(), partition);
            lastLanes.put(partition, lane);
        }
        lastLane = lane;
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
    /// @param turn of its transaction
    Added add(Event event, Leaders.Topic topic, long timestampMs, int size, Receipt receipt, long turn) {
        assert !isClosed : "a record after the close";
        int recordSize = size - Batch.HEADER_SIZE;
        BatchQueue lane = lane(event, topic, recordSize);
        boolean isFull = lane.filling != null && lane.filling.plainSize() + recordSize > lane.batchBytes(limits);
        if (isFull) lane.seal();
        boolean opens = lane.filling == null;
        if (opens) open(lane, turn);
        ProducerBatch batch = lane.filling;
        assert batch.turn == turn : "records of two transactions in a batch of " + lane;
        batch.recordBytesMax = Math.max(batch.recordBytesMax, size);
        int sizeBefore = batch.plainSize();
        batch.append(event, timestampMs, receipt);
        partitioning.took(batch.plainSize() - sizeBefore);
        batch.bytesHeld += size;
        bytesHeld += size;
        countSlack(batch);
        // Spare arrays make room for every array that grows.
        builders.shrinkTo(freeBytes());
        lane.sealIfFull(limits);
        if (lane.filling != null && !isFull) return opens ? Added.OPENS : Added.JOINS;
        if (limits.compression().codec() != Codec.NONE && bytesHeld > limits.bufferBytes() / PLAIN_DIVISOR) {
            toCompress = lane.ready.getLast();
        }
        return Added.FILLS;
    }

    private void open(BatchQueue lane, long turn) {
        if (!lane.isListed) busy.computeIfAbsent(lane.topic(), _ -> new TreeMap<>()).put(lane.partition(), lane);
        lane.isListed = true;
        BatchBuilder builder = builders.take();
        lane.filling = new ProducerBatch(lane, builder, nowNanos.getAsLong());
        builder.growUpTo(lane.batchBytes(limits));
        lane.filling.turn = turn;
        alive.add(lane.filling);
        // Behind several that wait it will be filled; else most batches are small.
        if (lane.ready.size() > 1) lane.filling.expect(lane.batchBytes(limits));
    }

    private void countSlack(ProducerBatch batch) {
        setSlack(batch, Math.max(0, batch.capacity() - batch.bytesHeld));
    }

    private void setSlack(ProducerBatch batch, long bytes) {
        slackBytes += bytes - batch.slackBytes;
        batch.slackBytes = bytes;
    }

    /// Returns the batch that the last record has sealed, if so much is waiting that it should wait compressed.
    ProducerBatch takeToCompress() {
        ProducerBatch batch = toCompress;
        toCompress = null;
        return batch;
    }

    void compressed(ProducerBatch batch, int savedBytes) {
        if (savedBytes == 0 || !isAlive(batch)) return;
        setSlack(batch, 0);
        batch.bytesHeld -= savedBytes;
        bytesHeld -= savedBytes;
        signal();
    }

    /// Makes two of a batch that was refused as too large. They wait where it would have waited.
    void split(ProducerBatch batch) {
        ProducerBatch second = new ProducerBatch(batch.lane, builders.take(), batch.bornNanos);
        ProducerBatch first = new ProducerBatch(batch.lane, builders.take(), batch.bornNanos);
        batch.splitInto(first, second);
        batch.lane.isNarrow = true;
        builders.give(batch.takeBuilder());
        alive.add(first);
        alive.add(second);
        alive.remove(batch);
        setSlack(batch, 0);
        countSlack(first);
        countSlack(second);
        builders.shrinkTo(freeBytes());
        batch.lane.again(second);
        batch.lane.again(first);
    }

    /// A batch that is in no queue any more is written, or given up.
    void finish(BatchOutcome outcome) {
        ProducerBatch batch = outcome.batch();
        // First the step that can run out of memory, so that the batch is always in one of the two collections.
        finished.add(outcome);
        boolean wasAlive = alive.remove(batch);
        assert wasAlive : "a batch of " + batch.lane + " is over twice";
        bytesHeld -= batch.bytesHeld;
        setSlack(batch, 0);
        assert alive.isEmpty() ? bytesHeld == 0 : bytesHeld >= 0 : bytesHeld + " bytes in " + alive.size() + " batches";
        if (outcome.failure() == null) builders.give(batch.takeBuilder());
        else batch.dropUnneededBytes();
        signal();
    }

    /// Gives everything up, also what is under way.
    void failAll(RuntimeException why) {
        for (var ofTopic : lanes.values()) {
            for (BatchQueue lane : ofTopic.values()) {
                lane.filling = null;
                lane.ready.clear();
            }
        }
        for (ProducerBatch each : List.copyOf(alive)) finish(BatchOutcome.failed(each, why));
    }

    /// The batches that are over: the caller tells their receipts, in this order and without the lock.
    List<BatchOutcome> takeFinished() {
        beingTold.removeIf(each -> each.batch().done.isDone());
        if (finished.isEmpty()) return List.of();
        List<BatchOutcome> taken = finished;
        beingTold.addAll(taken);
        finished = new ArrayList<>();
        return taken;
    }

    /// As [#close], after an error that may have left the queues and counts in any state. It can be repeated.
    ///
    /// @return the outcomes of all batches whose receipts may not have heard yet
    List<BatchOutcome> abandon(RuntimeException why) {
        isClosed = true;
        signal();
        for (ProducerBatch each : alive) finished.add(BatchOutcome.failed(each, why));
        alive.clear();
        bytesHeld = 0;
        takeFinished();
        return List.copyOf(beingTold);
    }

    /// Gives everything up, and takes nothing more.
    void close(RuntimeException why) {
        isClosed = true;
        failAll(why);
        builders.close();
    }
}
