package moldau.streams.engine.run;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import moldau.base.Clock;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.common.KafkaException;
import moldau.client.common.errors.RebalanceInProgressException;
import moldau.client.common.errors.TimeoutException;
import moldau.client.common.errors.UnknownTopicIdException;
import moldau.client.common.errors.UnknownTopicOrPartitionException;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.streams.engine.clients.TaskConsumer;
import moldau.streams.errors.StreamsException;
import moldau.streams.errors.TaskMigratedException;

/// Commits a thread's tasks. All commits go through this class, so that output, offsets and stores stay consistent: it
/// flushes the output first, then commits the input offsets, and then writes the stores. After a crash, the next owner
/// reprocesses the uncommitted input.
final class TaskCommitter {
    private static final long CHECKPOINT_RECORDS = 10_000;
    /// The interval between commits during a rebalance. It exceeds the time for heartbeats to notify all members.
    private static final long REBALANCE_COMMIT_MS = 750;

    private final TaskConsumer consumer;
    private final RecordSender sender;
    private final Clock clock;
    private final boolean exactlyOnce;
    /// The last offset of each changelog partition that was written since the last successful commit.
    private final Map<TopicPartition, Long> logged = new HashMap<>();
    /// Since when a rebalance has held commits back; -1 if it has not.
    private long heldSinceMs = -1;

    /// @param exactlyOnce whether results and offsets are committed as one, in a transaction
    TaskCommitter(TaskConsumer consumer, RecordSender sender, Clock clock, boolean exactlyOnce) {
        this.clock = clock;
        this.exactlyOnce = exactlyOnce;
        this.consumer = consumer;
        this.sender = sender;
    }

    /// @param deleted input partitions of deleted topics, whose offsets the coordinator would reject
    /// @return the committed offsets; null if a rebalance prevents the commit, which the next call then makes up
    /// @throws TaskMigratedException if this thread has been fenced
    Map<TopicPartition, OffsetAndMetadata> commit(Collection<HeldTask> tasks, Set<TopicPartition> deleted) {
        if (consumer.isSettled()) heldSinceMs = -1;
        List<HeldTask> due = new ArrayList<>();
        for (HeldTask each : tasks) {
            if (!each.isRunning()) continue;
            throwIfFailed(each);
            followPositions(each, deleted);
            if (each.task.hasProgressed() || each.task.holdsChanges()) due.add(each);
        }
        if (due.isEmpty()) return Map.of();
        if (!isGroupReady()) return null;
        for (HeldTask each : due) each.task.prepareCommit();
        for (HeldTask each : due) throwIfFailed(each);
        logged.putAll(sender.flush());
        boolean hasSentMore = false;
        for (HeldTask each : due) hasSentMore |= each.task.sendHeldChanges();
        if (hasSentMore) logged.putAll(sender.flush());
        Map<TopicPartition, OffsetAndMetadata> offsets = new TreeMap<>();
        for (HeldTask each : due) offsets.putAll(each.task.committable());
        offsets.keySet().removeAll(deleted);
        if (!consumer.isSettled() && !consumer.mayCommit() || !write(offsets)) return null;
        // An input topic may be a store's changelog. That store then contains it up to the committed offset.
        offsets.forEach((input, next) -> logged.put(input, next.offset() - 1));
        for (HeldTask each : due) {
            each.task.logged(logged);
            each.task.committed();
            if (!offsets.isEmpty()) each.age.owned(clock.wallMs());
            checkpoint(each);
        }
        logged.clear();
        return offsets;
    }

    /// Whether to attempt a commit now. A commit fails if its generation ends while it is in flight, and in a
    /// transaction of Kafka's producer that restarts all tasks. So commits wait out a short rebalance, except in
    /// transactions that survive the failure. A long rebalance, which may be waiting for a dead member, must not stall
    /// the remaining tasks or time out their transaction.
    private boolean isGroupReady() {
        if (consumer.isSettled()) return true;
        if (exactlyOnce && sender.survivesRebalances()) return consumer.mayCommit();
        long nowMs = clock.nowMs();
        if (heldSinceMs < 0) heldSinceMs = nowMs;
        if (nowMs - heldSinceMs < REBALANCE_COMMIT_MS || !consumer.mayCommit()) return false;
        heldSinceMs = nowMs;
        return true;
    }

    /// Rethrows a task's recorded failure. A processor may have swallowed it, and produced wrong or missing output.
    private static void throwIfFailed(HeldTask held) {
        if (held.task.corruption() != null) throw held.task.corruption();
        if (held.task.failure() != null) throw held.task.failure();
    }

    /// Flushes the changelogs and then writes the stores' pending changes, without committing offsets. Not allowed with
    /// exactly-once, where changelog records may still be aborted. Caches are not flushed, so no result is emitted
    /// early. While a task holds changes back it does nothing, because only a commit can send those.
    void persist(Collection<HeldTask> tasks) {
        assert !exactlyOnce : "the transaction may yet be aborted";
        if (tasks.stream().anyMatch(each -> each.task.holdsChanges())) return;
        logged.putAll(sender.flush());
        for (HeldTask each : tasks) {
            if (each.isRunning()) each.task.logged(logged);
        }
        logged.clear();
    }

    /// Aligns the offsets to commit with the consumer's positions. They skip transaction markers and aborted records,
    /// which would otherwise show as permanent lag. After a log truncation they move back, even without new records.
    private void followPositions(HeldTask held, Set<TopicPartition> deleted) {
        for (TopicPartition input : held.task.inputs()) {
            // While the lag is unknown, position() could block on an offset lookup.
            if (deleted.contains(input) || consumer.lag(input) < 0) continue;
            long position = consumer.position(input);
            held.task.cutAt(input, position);
            if (position > Math.max(0, held.progress.committedOffsets().get(input))) {
                held.task.position(input, position);
            }
            if (consumer.next(input) instanceof OffsetAndMetadata next) held.task.learnEpoch(input, next);
        }
    }

    /// Checkpoints a task's custom stores once it has processed enough records since the last checkpoint.
    private static void checkpoint(HeldTask task) {
        long count = task.task.meters().processedCount();
        if (count - task.lastCount < CHECKPOINT_RECORDS) return;
        task.lastCount = count;
        task.task.checkpoint();
    }

    private boolean write(Map<TopicPartition, OffsetAndMetadata> offsets) {
        boolean isRebalancing = !consumer.isSettled();
        try {
            if (exactlyOnce) return sender.commit(offsets, consumer.membership(), isRebalancing);
            if (!offsets.isEmpty()) consumer.commit(offsets);
            return true;
        } catch (StreamsException judged) {
            throw judged;
        } catch (Refused | Unreachable | KafkaException failure) {
            if (ClientErrors.isMigration(failure)) {
                // The rebalance has ended meanwhile, and the next poll tells whether the tasks are still here.
                if (isRebalancing && !exactlyOnce) return false;
                throw ClientErrors.migration(failure);
            }
            boolean isPassing = ClientErrors.isCausedBy(failure, RebalanceInProgressException.class)
                    || ClientErrors.isCausedBy(failure, UnknownTopicOrPartitionException.class)
                    || ClientErrors.isCausedBy(failure, UnknownTopicIdException.class);
            if (!isPassing && !ClientErrors.isCausedBy(failure, TimeoutException.class)) throw failure;
            // The outcome of the transaction is unknown, so no more records may be added to it.
            if (exactlyOnce) throw new TaskMigratedException("A commit failed: " + failure.getMessage(), failure);
            if (isPassing) return false;
            throw new TimeoutException("Offsets could not be committed: " + failure.getMessage(), failure);
        }
    }
}
