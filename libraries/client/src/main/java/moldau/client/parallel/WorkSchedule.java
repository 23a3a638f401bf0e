package moldau.client.parallel;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Predicate;
import moldau.client.TopicPartition;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.consumer.OffsetAndMetadata;

/// Decides which record may start, which partitions to pause, and what may be committed. It has no threads, clock or
/// I/O.
///
/// Records that must keep their order share a queue, called a line. Only the first record of a line is ever ready,
/// running, or waiting for its retry.
final class WorkSchedule {
    /// The default of the brokers' `offset.metadata.max.bytes`.
    static final int METADATA_CHARS_MAX = 4096;

    /// Identifies a queue of records that must keep their order.
    ///
    /// @param within their key, the offset of an unordered record, or null for the whole partition
    private record LineName(TopicPartition partition, Object within) {}

    private final WorkRules rules;
    private final Map<TopicPartition, PartitionProgress> partitions = new HashMap<>();
    private final Map<LineName, ArrayDeque<HeldRecord>> lines = new HashMap<>();
    /// The oldest starts first, because it is the one that holds the committed offset back.
    private final PriorityQueue<HeldRecord> ready = new PriorityQueue<>(Comparator.comparingLong(held -> held.arrival));
    private final PriorityQueue<HeldRecord> delayed =
            new PriorityQueue<>(Comparator.comparingLong(held -> held.retryAtMs));
    private int metadataCharsMax;
    private int running;
    private long arrivals;

    WorkSchedule(WorkRules rules, int metadataCharsMax) {
        this.rules = rules;
        this.metadataCharsMax = metadataCharsMax;
    }

    /// @param committed null if the group has committed nothing
    void assign(TopicPartition partition, OffsetAndMetadata committed) {
        drop(List.of(partition));
        partitions.put(partition, new PartitionProgress(partition, committed));
    }

    Set<TopicPartition> assignment() {
        return Set.copyOf(partitions.keySet());
    }

    /// Adds one partition's records from a poll.
    ///
    /// @param next the consumer's position, which may be past transaction markers; -1 if unknown
    /// @return the offset to seek back to, if the log was truncated and earlier records are unfinished
    OptionalLong add(TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records, long next) {
        long from = records.isEmpty() ? next : records.getFirst().offset();
        // The log was truncated or recreated, so the progress from this offset on refers to records that no longer
        // exist.
        if (from >= 0 && from < partitions.get(partition).position()) {
            OffsetAndMetadata left = partitions.get(partition).leftBelow(from, metadataCharsMax);
            assign(partition, left);
            if (left != null) return OptionalLong.of(left.offset());
        }
        PartitionProgress progress = partitions.get(partition);
        for (ConsumerRecord<byte[], byte[]> each : records) progress.add(new HeldRecord(each, progress, arrivals++));
        progress.passTo(next);
        admit(progress);
        return OptionalLong.empty();
    }

    /// As [PartitionProgress#learnEpoch].
    void learnEpoch(TopicPartition partition, OffsetAndMetadata next) {
        if (partitions.containsKey(partition)) partitions.get(partition).learnEpoch(next);
    }

    private void admit(PartitionProgress progress) {
        for (HeldRecord held = progress.admit(metadataCharsMax); held != null;
                held = progress.admit(metadataCharsMax)) {
            ArrayDeque<HeldRecord> line = lines.computeIfAbsent(lineOf(held), _ -> new ArrayDeque<>(1));
            line.add(held);
            if (line.size() == 1) ready.add(held);
        }
    }

    private LineName lineOf(HeldRecord held) {
        byte[] key = held.record.key();
        Object within = switch (rules.order()) {
            case KEY -> key == null ? Long.valueOf(held.offset()) : ByteBuffer.wrap(key);
            case PARTITION -> null;
            case UNORDERED -> held.offset();
        };
        return new LineName(held.progress.partition, within);
    }

    /// Marks the next ready record as running and returns it, or returns null if none may start. The caller must report
    /// [#succeeded] or [#failed].
    HeldRecord start(long nowMs) {
        while (!delayed.isEmpty() && delayed.peek().retryAtMs <= nowMs) ready.add(delayed.remove());
        if (running == rules.concurrency() || ready.isEmpty()) return null;
        HeldRecord held = ready.remove();
        held.isRunning = true;
        running++;
        return held;
    }

    void succeeded(HeldRecord held) {
        stopRunning(held);
        leaveLine(held);
        if (!counts(held)) return;
        held.progress.done(held);
        admit(held.progress);
    }

    void failed(HeldRecord held, long nowMs) {
        stopRunning(held);
        if (held.progress.isHalted) {
            leaveLine(held);
            return;
        }
        if (held.failures < Integer.MAX_VALUE - 1) held.failures++;
        held.retryAtMs = nowMs + rules.delayMs(held.failures);
        delayed.add(held);
    }

    private void stopRunning(HeldRecord held) {
        assert held.isRunning : held;
        held.isRunning = false;
        running--;
    }

    private void leaveLine(HeldRecord held) {
        LineName name = lineOf(held);
        ArrayDeque<HeldRecord> line = lines.get(name);
        HeldRecord first = line.remove();
        assert first == held : held;
        if (line.isEmpty()) lines.remove(name);
        else ready.add(line.peek());
    }

    /// Returns whether the record's partition has stayed assigned since the record was polled.
    boolean counts(HeldRecord held) {
        return partitions.get(held.progress.partition) == held.progress;
    }

    /// Starts no more records of these partitions. The results of running handlers are still recorded.
    void halt(Collection<TopicPartition> leaving) {
        boolean isNews = false;
        for (TopicPartition each : leaving) {
            PartitionProgress progress = partitions.get(each);
            if (progress == null || progress.isHalted) continue;
            progress.isHalted = true;
            isNews = true;
        }
        if (!isNews) return;
        Predicate<HeldRecord> isCalledOff = held -> held.progress.isHalted && !held.isRunning;
        ready.removeIf(isCalledOff);
        delayed.removeIf(isCalledOff);
        lines.values().forEach(line -> line.removeIf(isCalledOff));
        lines.values().removeIf(ArrayDeque::isEmpty);
    }

    /// Forgets these partitions. A running record's result is ignored, but it blocks its queue until it ends, so that
    /// no two records of a key run at once if the partition is assigned again.
    void drop(Collection<TopicPartition> gone) {
        halt(gone);
        gone.forEach(partitions::remove);
    }

    Map<TopicPartition, OffsetAndMetadata> toCommit(Collection<TopicPartition> wanted) {
        var commits = new HashMap<TopicPartition, OffsetAndMetadata>();
        for (TopicPartition each : wanted) {
            PartitionProgress progress = partitions.get(each);
            OffsetAndMetadata commit = progress == null ? null : progress.toCommit(metadataCharsMax);
            if (commit != null) commits.put(each, commit);
        }
        return commits;
    }

    /// Halves the metadata limit after the broker has rejected this length, because the error does not give the
    /// broker's limit.
    ///
    /// @return the new limit
    int metadataRefused(int chars) {
        metadataCharsMax = Math.min(metadataCharsMax, chars / 2);
        return metadataCharsMax;
    }

    /// Returns the partitions to pause. Half of the buffer is first come, first served, and the other half is shared
    /// evenly, so that a stuck partition leaves room for the others.
    Set<TopicPartition> toPause() {
        long records = 0;
        long bytes = 0;
        for (PartitionProgress each : partitions.values()) {
            records += each.heldRecords();
            bytes += each.heldBytes();
        }
        double total = partOfRoom(records, bytes);
        var full = new HashSet<TopicPartition>();
        for (PartitionProgress each : partitions.values()) {
            boolean hasItsShare = partOfRoom(each.heldRecords(), each.heldBytes()) >= 0.5 / partitions.size();
            if (total >= 1 || total >= 0.5 && hasItsShare) full.add(each.partition);
        }
        return full;
    }

    private double partOfRoom(long records, long bytes) {
        return Math.max((double) records / rules.recordsMax(), (double) bytes / rules.bytesMax());
    }

    boolean isIdle() {
        return lines.isEmpty();
    }
}
