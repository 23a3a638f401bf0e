package moldau.streams.engine.run;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.client.Consumer;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.common.errors.TimeoutException;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.streams.errors.TaskMigratedException;
import moldau.wire.Errors;

/// Makes the work of a thread's tasks permanent. Nothing else does, so that results, stores and
/// offsets stay in step: first all that the tasks have to say is written, then that they have read.
/// Whoever takes over after a crash reads again what was not committed.
final class TaskCommitter {
    private static final long CHECKPOINT_RECORDS = 10_000;

    private final Consumer consumer;
    private final RecordSender sender;
    private final boolean exactlyOnce;
    private final String group;
    /// Of changelogs written to since the last commit that was taken.
    private final Map<TopicPartition, Long> logged = new HashMap<>();

    /// @param exactlyOnce whether results and offsets are committed as one, in a transaction
    TaskCommitter(Consumer consumer, RecordSender sender, String group, boolean exactlyOnce) {
        this.group = group;
        this.exactlyOnce = exactlyOnce;
        this.consumer = consumer;
        this.sender = sender;
    }

    /// @return what was committed; null if the group is just sharing out and takes no commits: the
    ///     next call does it
    /// @throws TaskMigratedException if the group has gone on without this thread
    Map<TopicPartition, OffsetAndMetadata> commit(Collection<HeldTask> tasks) {
        // Until it is settled who has what, a commit would come from a generation that is over.
        if (!consumer.isSettled()) return null;
        List<HeldTask> due = new ArrayList<>();
        for (HeldTask each : tasks) if (each.isRunning() && each.task.hasProgressed()) due.add(each);
        if (due.isEmpty()) return Map.of();
        for (HeldTask each : due) each.task.prepareCommit();
        logged.putAll(sender.flush());
        Map<TopicPartition, OffsetAndMetadata> offsets = new TreeMap<>();
        for (HeldTask each : due) {
            for (TopicPartition input : each.task.inputs()) {
                each.task.position(input, consumer.position(input));
            }
            offsets.putAll(each.task.committable());
        }
        if (!write(offsets)) return null;
        for (HeldTask each : due) {
            each.task.logged(logged);
            each.task.committed();
            checkpoint(each);
        }
        logged.clear();
        return offsets;
    }

    /// Has the stores write down what they have, now and then: after a crash the rest comes from the
    /// changelogs.
    private static void checkpoint(HeldTask task) {
        long count = task.task.meters().processedCount();
        if (count - task.countThen < CHECKPOINT_RECORDS) return;
        task.countThen = count;
        task.task.checkpoint();
    }

    private boolean write(Map<TopicPartition, OffsetAndMetadata> offsets) {
        try {
            if (exactlyOnce) {
                sender.commit(offsets, new ConsumerGroupMetadata(
                        group, consumer.generation(), consumer.memberId(), consumer.instanceId()));
            } else if (!offsets.isEmpty()) {
                consumer.commitOffsets(offsets);
            }
            return true;
        } catch (Refused refused) {
            return switch (refused.code()) {
                case Errors.REBALANCE_IN_PROGRESS -> false;
                case Errors.ILLEGAL_GENERATION, Errors.UNKNOWN_MEMBER_ID, Errors.FENCED_INSTANCE_ID,
                        Errors.PRODUCER_FENCED, Errors.INVALID_PRODUCER_EPOCH,
                        Errors.INVALID_PRODUCER_ID_MAPPING, Errors.INVALID_TXN_STATE ->
                        throw new TaskMigratedException("The group has given the tasks of this thread"
                                + " to others: " + refused.getMessage(), refused);
                default -> throw refused;
            };
        } catch (Unreachable silent) {
            throw new TimeoutException("Offsets could not be committed: " + silent.getMessage(), silent);
        }
    }
}
