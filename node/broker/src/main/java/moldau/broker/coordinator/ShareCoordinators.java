package moldau.broker.coordinator;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import moldau.base.settings.Settings;
import moldau.broker.config.Configs;
import moldau.broker.config.ShareGroupSettings;
import moldau.broker.partition.Component;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.log.Log;
import moldau.state.Refusal;
import moldau.state.Reply;
import moldau.state.UnreadOffsets;
import moldau.state.cluster.KeptTopic;
import moldau.state.cluster.KeptTopics;
import moldau.state.cluster.TopicImage;
import moldau.state.group.GroupErrors;
import moldau.state.share.QueueMemory;
import moldau.state.share.ShareCoordinator;
import moldau.state.share.ShareStateRecord;
import moldau.state.share.ShareStateRequest;
import moldau.state.share.ShareStateResult;
import moldau.wire.Uuid;
import moldau.wire.WireWriter;

/// The share coordinators of one shard: one for each partition of `__share_group_state` that we lead there. On the
/// shard's loop.
public final class ShareCoordinators implements Component {
    /// The size to which each share partition's state may grow while the node's memory for queues is used up.
    private static final int SCARCE_ROOM_BYTES = 1_024;

    private final Shard shard;
    private final QueueMemory memory;
    private final QueueMemory.Account account;
    private final int pruneMs;
    private final Coordinators<ShareStateRecord, ShareCoordinator> coordinators;
    private boolean isStopped;

    public ShareCoordinators(Shard shard, Settings settings, Configs configs, QueueMemory memory,
            BiConsumer<Partition, RuntimeException> cannotLoad) {
        this.memory = memory;
        this.account = memory.open();
        this.shard = shard;
        this.pruneMs = settings.get(ShareGroupSettings.SHARE_COORDINATOR_STATE_TOPIC_PRUNE_INTERVAL_MS);
        this.coordinators = new Coordinators<>(shard, CoordinatorTopics.SHARES, new Format(), () -> {
            var machine = new ShareCoordinator(new ShareCoordinator.Pace(
                    settings.get(ShareGroupSettings.SHARE_COORDINATOR_SNAPSHOT_UPDATE_RECORDS_PER_SNAPSHOT),
                    settings.get(ShareGroupSettings.SHARE_COORDINATOR_COLD_PARTITION_SNAPSHOT_INTERVAL_MS)),
                    this::partitionCount,
                    () -> configs.of(CoordinatorTopics.SHARES, shard.image()).rules().batchBytesMax());
            machine.calendar(shard.clock().nowMs(), shard.clock().wallMs());
            return machine;
        }, settings.get(ShareGroupSettings.SHARE_COORDINATOR_WRITE_TIMEOUT_MS), cannotLoad);
    }

    /// Progress in a deleted topic stays for as long as the topic can be undeleted.
    private int partitionCount(Uuid topicId) {
        if (KeptTopics.get(shard.image(), topicId) instanceof KeptTopic kept) return kept.partitionCount();
        TopicImage topic = shard.image().topic(topicId);
        return topic == null ? 0 : topic.partitionCount();
    }

    @Override
    public void leads(Partition partition) {
        coordinators.leads(partition, hosted -> pruneLater(partition, hosted, 0, 0));
    }

    @Override
    public void leadsNoMore(Partition partition) {
        coordinators.leadsNoMore(partition);
        measure();
    }

    @Override
    public void stop() {
        isStopped = true;
    }

    /// Asks the coordinator of a partition; the answer comes on this shard's loop.
    public void ask(int partition, ShareStateRequest question, Consumer<ShareStateResult> answer) {
        coordinators.ask(partition, new Reply<ShareStateResult>() {
            @Override
            public void answer(ShareStateResult it) {
                measure();
                answer.accept(memory.isUsedUp() ? it.withRoomBytes(Math.min(it.roomBytes(), SCARCE_ROOM_BYTES)) : it);
            }

            @Override
            public void refused(Refusal why) {
                answer.accept(ShareStateResult.refusal(GroupErrors.code(why), null));
            }
        }, machine -> _ -> machine.ask(question, shard.clock().nowMs()));
    }

    /// @return the partitions whose coordinators have added theirs
    List<Integer> addUnread(UnreadOffsets to) {
        return coordinators.visitActive(machine -> machine.addUnread(to));
    }

    /// A coordinator cannot refuse what a leader has already handed out. So its states count against the node's
    /// memory for queues, and leaders are told to let them grow no further when that memory is used up.
    private void measure() {
        long bytes = 0;
        for (Hosted<ShareStateRecord, ShareCoordinator> each : coordinators.all()) {
            if (each.isActive()) bytes += each.machine().heapBytes();
        }
        account.holds(bytes);
    }

    /// Schedules the deletion of obsolete state records, up to the offset that the previous round found. Nothing is
    /// deleted unless the snapshots that replace them are replicated and flushed by then.
    ///
    /// @param neededFrom the first offset that was still needed when the log ended at `end`
    private void pruneLater(
            Partition partition, Hosted<ShareStateRecord, ShareCoordinator> hosted, long neededFrom, long end) {
        shard.loop().at(shard.clock().nanosIn(pruneMs), hosted.task(() -> {
            if (isStopped || hosted.isEnded()) return;
            measure();
            Log log = partition.log();
            boolean isSafe = log.highWatermark() >= end && log.recoveryPoint() >= end;
            if (isSafe && neededFrom > log.startOffset()) partition.raiseStart(neededFrom);
            long needed = hosted.isActive() ? hosted.machine().neededFrom() : 0;
            if (needed > log.startOffset()) partition.sync();
            pruneLater(partition, hosted, needed, log.endOffset());
        }));
    }

    private record Format() implements RecordFormat<ShareStateRecord> {
        @Override
        public ShareStateRecord read(ByteBuffer key, ByteBuffer value) {
            return ShareStateRecord.read(key, value);
        }

        @Override
        public void writeKey(ShareStateRecord record, WireWriter out) {
            record.writeKey(out);
        }

        @Override
        public boolean writeValue(ShareStateRecord record, WireWriter out) {
            return record.writeValue(out);
        }
    }
}
