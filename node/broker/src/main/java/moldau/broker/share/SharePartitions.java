package moldau.broker.share;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import moldau.broker.config.ShareGroupConfigs;
import moldau.broker.logging.Seldom;
import moldau.broker.partition.Component;
import moldau.broker.partition.LeaderCheck;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.state.cluster.ClusterDelta;
import moldau.state.cluster.Features;
import moldau.state.cluster.TopicImage;
import moldau.state.share.Acknowledgement;
import moldau.state.share.SharePartition;
import moldau.state.share.SharePartition.Objection;
import moldau.state.share.SharePartitionKey;
import moldau.wire.Errors;
import moldau.wire.message.DescribeClusterResponse;

/// The share partitions that members are working on in one shard. Each is read from its coordinator when it is
/// first fetched from, and dropped when nobody has asked for it for a while. On the shard's loop.
public final class SharePartitions implements Component {
    private final Shard shard;
    private final HostedShare.Context context;
    private final Map<SharePartitionKey, HostedShare> hosted = new LinkedHashMap<>();

    public SharePartitions(Shard shard, ShareGroupConfigs configs, ShareStates states, DeadLetterSender deadLetters,
            QueueRoom room) {
        this.shard = shard;
        this.context = new HostedShare.Context(
                configs, states, deadLetters, room, new Seldom(shard.clock()), hosted::remove);
    }

    /// Returns the group's record lock duration.
    public int lockMs(String group) {
        return context.configs().terms(group).rules().lockMs();
    }

    /// @return why this broker does not serve the partition; [Errors#NONE] if it does
    short check(SharePartitionKey key) {
        TopicImage topic = shard.image().topic(key.topicId());
        if (topic == null) return Errors.UNKNOWN_TOPIC_ID;
        Partition partition = shard.partition(key.topicId(), key.partition());
        return partition == null
                ? LeaderCheck.absent(shard, topic, key.partition())
                : LeaderCheck.check(partition, LeaderCheck.ANY_EPOCH, false);
    }

    /// @param key of a partition that passed [#check]
    /// @param isNew whether this is the member's first fetch from the partition. The group may have been deleted or
    ///     reset since the state was loaded, so the state is reloaded, or confirmed by a write if it is in use or
    ///     large.
    HostedShare open(SharePartitionKey key, String member, boolean isNew) {
        HostedShare known = hosted.get(key);
        List<SharePartition.Delay> delays = List.of();
        if (known != null && isNew && known.isIdle() && known.isCheapToReadAgain()) {
            delays = known.delays();
            known.end(Errors.NONE);
        } else if (known != null && isNew) {
            HostedShare busy = known;
            busy.run(() -> busy.admit(member));
        }
        known = hosted.get(key);
        if (known != null) return known;
        var fresh = new HostedShare(key, shard.partition(key.topicId(), key.partition()), context, delays);
        hosted.put(key, fresh);
        fresh.run(fresh::load);
        return fresh;
    }

    /// @param answer gets null once the acknowledgements are written, else why they do not count
    public void acknowledge(SharePartitionKey key, String member, List<Acknowledgement> said,
            Consumer<Objection> answer) {
        short error = check(key);
        HostedShare share = hosted.get(key);
        if (error != Errors.NONE || share == null) {
            answer.accept(error != Errors.NONE ? new Objection(error, null) : HostedShare.NOTHING_HELD);
            return;
        }
        var isAnswered = new AtomicBoolean();
        Consumer<Objection> once = objection -> {
            if (isAnswered.getAndSet(true)) return;
            if (objection == null) said.forEach(shard.traffic()::acknowledged);
            answer.accept(objection);
        };
        try {
            share.acknowledge(member, said, once);
        } catch (RuntimeException | Error bug) {
            share.failed(bug);
            once.accept(new Objection(Errors.NOT_LEADER_OR_FOLLOWER, null));
        }
    }

    /// Describes what holds back a group's records in the partitions that are loaded.
    public List<DescribeClusterResponse.QueuePartition> describe(String group) {
        return hosted.entrySet().stream().filter(each -> each.getKey().group().equals(group))
                .map(Map.Entry::getValue).filter(HostedShare::isLoaded).map(HostedShare::describe).toList();
    }

    /// Releases the records that a member has acquired.
    public void release(SharePartitionKey key, String member) {
        HostedShare share = hosted.get(key);
        if (share != null) share.run(() -> share.release(member));
    }

    @Override
    public void applied(ClusterDelta delta) {
        if (hosted.isEmpty()) return;
        if (delta.after().feature(Features.SHARE) == 0) stop();
        // Changed settings may make more records available to waiting fetches.
        for (HostedShare each : List.copyOf(hosted.values())) each.run(each::news);
    }

    @Override
    public void stop() {
        for (HostedShare each : List.copyOf(hosted.values())) each.end(Errors.NOT_LEADER_OR_FOLLOWER);
    }
}
