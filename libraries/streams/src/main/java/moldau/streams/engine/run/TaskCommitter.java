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

/// Makes the work of a thread's tasks permanent. Nothing else does, so that results, stores and
/// offsets stay in step: first all that the tasks have to say is written, then that they have read, then their stores.
/// Whoever takes over after a crash reads again what was not committed.
final class TaskCommitter {
    private static final long CHECKPOINT_RECORDS = 10_000;
    /// Between commits during a rebalance. It is more than members take to hear of one by their heartbeats.
    private static final long REBALANCE_COMMIT_MS = 750;

    private final TaskConsumer consumer;
    private final RecordSender sender;
    private final Clock clock;
    private final boolean exactlyOnce;
    /// Of changelogs written to since the last commit that was taken.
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

    /// @param deleted inputs whose topics are gone, for which the group would take no offsets
    /// @return what was committed; null if the group is just rebalancing and takes no commits: the
    ///     next call does it
    /// @throws TaskMigratedException if the group has gone on without this thread
    Map<TopicPartition, OffsetAndMetadata> commit(Collection<HeldTask> tasks, Set<TopicPartition> deleted) {
        if (consumer.isSettled()) heldSinceMs = -1;
        List<HeldTask> due = new ArrayList<>();
        for (HeldTask each : tasks) {
            if (!each.isRunning()) continue;
            mustBeWhole(each);
            followPositions(each, deleted);
            if (each.task.hasProgressed()) due.add(each);
        }
        if (due.isEmpty()) return Map.of();
        if (!isGroupReady()) return null;
        for (HeldTask each : due) each.task.prepareCommit();
        for (HeldTask each : due) mustBeWhole(each);
        logged.putAll(sender.flush());
        Map<TopicPartition, OffsetAndMetadata> offsets = new TreeMap<>();
        for (HeldTask each : due) offsets.putAll(each.task.committable());
        offsets.keySet().removeAll(deleted);
        if (!consumer.isSettled() && !consumer.mayCommit() || !write(offsets)) return null;
        // An input may be the changelog of a store, which then has it up to here.
        offsets.forEach((input, next) -> logged.put(input, next.offset() - 1));
        for (HeldTask each : due) {
            each.task.logged(logged);
            each.task.committed();
            checkpoint(each);
        }
        logged.clear();
        return offsets;
    }

    /// A commit fails if its generation ends while it is on its way, and with a transaction of Kafka's producer all
    /// tasks then restart. So commits wait for the end of a short rebalance, unless results wait for them and a failure
    /// does no harm. A long rebalance waits for a member that may be gone, and must not stop the tasks that stay here,
    /// or let their transaction time out.
    private boolean isGroupReady() {
        if (consumer.isSettled()) return true;
        if (exactlyOnce && sender.survivesRebalances()) return consumer.mayCommit();
        long nowMs = clock.nowMs();
        if (heldSinceMs < 0) heldSinceMs = nowMs;
        if (nowMs - heldSinceMs < REBALANCE_COMMIT_MS || !consumer.mayCommit()) return false;
        heldSinceMs = nowMs;
        return true;
    }

    /// A processor may have caught the exception, and gone on with a wrong answer or without a result.
    private static void mustBeWhole(HeldTask held) {
        if (held.task.corruption() != null) throw held.task.corruption();
        if (held.task.failure() != null) throw held.task.failure();
    }

    /// Has the stores write their changes without a commit, as soon as their changelogs have them. Only where nothing
    /// that was sent is ever taken back: not under exactly-once. Caches keep what they hold, so no result comes early.
    void persist(Collection<HeldTask> tasks) {
        assert !exactlyOnce : "the transaction may yet be aborted";
        logged.putAll(sender.flush());
        for (HeldTask each : tasks) {
            if (each.isRunning()) each.task.logged(logged);
        }
        logged.clear();
    }

    /// Markers of transactions and aborted records count as done, or the group would seem to lag for ever.
    /// Where the log was cut, the group goes back with the consumer, even if no record has come since.
    private void followPositions(HeldTask held, Set<TopicPartition> deleted) {
        for (TopicPartition input : held.task.inputs()) {
            // Without a lag the position may have to be looked up first.
            if (deleted.contains(input) || consumer.lag(input) < 0) continue;
            long position = consumer.position(input);
            held.task.cutAt(input, position);
            if (position > Math.max(0, held.progress.committedOffsets().get(input))) {
                held.task.position(input, position);
            }
            if (consumer.next(input) instanceof OffsetAndMetadata next) held.task.learnEpoch(input, next);
        }
    }

    /// Has the program's own stores write down what they have, now and then.
    private static void checkpoint(HeldTask task) {
        long count = task.task.meters().processedCount();
        if (count - task.countThen < CHECKPOINT_RECORDS) return;
        task.countThen = count;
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
            if (Refusals.isMigration(failure)) {
                // The rebalance has ended meanwhile, and the next poll tells whether the tasks are still here.
                if (isRebalancing && !exactlyOnce) return false;
                throw new TaskMigratedException("The group has assigned the tasks of this thread to other members: "
                        + failure.getMessage(), failure);
            }
            boolean isPassing = Refusals.isCausedBy(failure, RebalanceInProgressException.class)
                    || Refusals.isCausedBy(failure, UnknownTopicOrPartitionException.class)
                    || Refusals.isCausedBy(failure, UnknownTopicIdException.class);
            if (!isPassing && !Refusals.isCausedBy(failure, TimeoutException.class)) throw failure;
            // Nobody knows whether the transaction stands, so nothing may be added to it.
            if (exactlyOnce) throw new TaskMigratedException("A commit failed: " + failure.getMessage(), failure);
            if (isPassing) return false;
            throw new TimeoutException("Offsets could not be committed: " + failure.getMessage(), failure);
        }
    }
}
