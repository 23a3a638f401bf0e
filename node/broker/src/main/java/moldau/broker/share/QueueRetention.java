package moldau.broker.share;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import moldau.base.Disk;
import moldau.base.LogDir;
import moldau.base.Task;
import moldau.broker.config.ShareGroupConfigs;
import moldau.broker.config.TopicSettings;
import moldau.broker.connection.Requester;
import moldau.broker.coordinator.CoordinatorTopics;
import moldau.broker.partition.Component;
import moldau.broker.partition.GuardedJob;
import moldau.broker.partition.Partition;
import moldau.broker.partition.RetentionHolds;
import moldau.broker.partition.Shard;
import moldau.state.cluster.ClusterDelta;
import moldau.state.cluster.ConfigResource;
import moldau.state.share.Scheduling;
import moldau.state.share.SharePartitionKey;
import moldau.state.share.ShareStateRequest;
import moldau.wire.mirror.TopicMirror;

/// Keeps retention from deleting the delayed jobs of share groups. Runs on the shard's event loop.
///
/// When records of a partition expire, the progress of each group with delays is read, and its [QueueHold] decides
/// which records must stay. Every replica does this independently, from the share coordinator and its own log. So
/// nothing is stored, and jobs are also kept while no worker runs and on the followers that may lead next. Where no
/// worker has subscribed yet, [UnclaimedJobs] decides.
public final class QueueRetention implements RetentionHolds, Component {
    /// A mirror copies the groups every few seconds, so they have arrived well within this time.
    private static final long MIRRORED_GROUPS_MS = 60_000;

    private final Shard shard;
    private final ShareGroupConfigs configs;
    private final ShareStates states;
    private final Function<LogDir, Disk> disks;
    private final GuardedJob job;
    private final Map<Partition, Check> checks = new HashMap<>();
    /// When each mirrored partition first had expired records.
    private final Map<Partition, Long> firstExpiryMs = new HashMap<>();
    /// The pending searches for delayed jobs. They run one at a time, because each may hold part of a log in memory.
    private final ArrayDeque<Task> searches = new ArrayDeque<>();

    private enum Phase { IDLE, ASKING, DECIDED }

    /// The state of the retention check of one partition.
    private static final class Check {
        final Map<String, QueueHold> holds = new HashMap<>();
        /// By the name of a header, because groups with the same header would all find the same jobs.
        final Map<String, UnclaimedJobs> unclaimed = new HashMap<>();
        /// The headers that are still to be searched for in this check, each with one of its groups.
        final TreeMap<String, String> unclaimedHeaders = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Phase phase = Phase.IDLE;
        int awaited;
        long deletableEnd;
        Task again;
    }

    public QueueRetention(Shard shard, ShareGroupConfigs configs, ShareStates states, Function<LogDir, Disk> disks) {
        this.shard = shard;
        this.configs = configs;
        this.states = states;
        this.disks = disks;
        this.job = new GuardedJob(shard, "retention of queues", this::stop, () -> {});
    }

    @Override
    public long deletableBefore(Partition partition, long expiredEnd, Task again) {
        if (awaitsGroups(partition)) return 0;
        List<String> groups = configs.delayingGroups();
        if (groups.isEmpty()) {
            checks.remove(partition);
            return expiredEnd;
        }
        Check check = checks.computeIfAbsent(partition, _ -> new Check());
        if (check.phase == Phase.DECIDED) {
            // A result is used only once, because groups can be reset and their settings can change.
            check.phase = Phase.IDLE;
            return Math.min(expiredEnd, check.deletableEnd);
        }
        if (check.phase == Phase.IDLE && !job.isPaused()) {
            check.phase = Phase.ASKING;
            check.deletableEnd = expiredEnd;
            check.again = again;
            check.holds.keySet().retainAll(groups);
            job.run(() -> ask(partition, check, groups));
        }
        return 0;
    }

    /// Mirrors and restores copy records before the state of their groups. Jobs that the source has kept beyond their
    /// retention are already expired when they arrive, and nothing holds them yet.
    private boolean awaitsGroups(Partition partition) {
        var settings = shard.image().config(ConfigResource.topic(partition.name().topic()));
        if (TopicMirror.of(settings::get) != null) {
            long nowMs = shard.clock().nowMs();
            return nowMs - firstExpiryMs.computeIfAbsent(partition, _ -> nowMs) < MIRRORED_GROUPS_MS;
        }
        // A restore sets the groups' settings first.
        return settings.has(TopicSettings.MOLDAU_RESTORE_FROM.key()) && !configs.delayingGroups().isEmpty();
    }

    private void ask(Partition partition, Check check, List<String> groups) {
        if (!CoordinatorTopics.has(partition.name().topic())) {
            groups.forEach(each -> check.unclaimedHeaders.put(schedulingOf(each).notBeforeHeader(), each));
            check.unclaimedHeaders.remove("");
        }
        check.unclaimed.keySet().retainAll(check.unclaimedHeaders.keySet());
        if (shard.image().topic(CoordinatorTopics.SHARES) != null) {
            check.awaited = groups.size();
            groups.forEach(each -> requestProgress(partition, check, each));
        } else {
            // No worker has ever run in this cluster, so there is no share coordinator to ask.
            check.awaited = 1;
            search(partition, check, found -> found.accept(check.deletableEnd));
        }
    }

    private Scheduling schedulingOf(String group) {
        return configs.terms(group).rules().scheduling();
    }

    private void requestProgress(Partition partition, Check check, String group) {
        var key = new SharePartitionKey(group, partition.topicId(), partition.name().partition());
        states.ask(new ShareStateRequest.Summarize(key), Requester.on(shard.loop(), job), progress -> {
            if (checks.get(partition) != check) return;
            if (progress.isRefusal() || QueueHold.hasSubscribed(progress)) {
                check.unclaimedHeaders.remove(schedulingOf(group).notBeforeHeader());
            }
            if (!QueueHold.mayNeed(progress, check.deletableEnd)) {
                check.holds.remove(group);
                answered(partition, check, check.deletableEnd);
                return;
            }
            QueueHold hold = check.holds.computeIfAbsent(group, _ -> new QueueHold(partition, group, job));
            search(partition, check,
                    found -> hold.find(configs.terms(group).rules(), progress, check.deletableEnd, found));
        });
    }

    /// @param search tells its argument the offset before which records may go
    private void search(Partition partition, Check check, Consumer<LongConsumer> search) {
        searches.add(() -> {
            Task self = searches.peek();
            // Going through the loop keeps the stack flat when many searches end at once.
            search.accept(end -> shard.loop().insist(job.task(() -> {
                if (!searches.remove(self)) return;
                if (!searches.isEmpty()) searches.peek().run();
                answered(partition, check, end);
            })));
        });
        if (searches.size() == 1) searches.peek().run();
    }

    private void searchUnclaimed(Partition partition, Check check) {
        Map.Entry<String, String> header = check.unclaimedHeaders.pollFirstEntry();
        String group = header.getValue();
        UnclaimedJobs jobs = check.unclaimed.computeIfAbsent(header.getKey(), _ -> new UnclaimedJobs(partition, job));
        check.awaited = 1;
        Disk disk = disks.apply(partition.directory());
        search(partition, check, found -> jobs.find(group, schedulingOf(group), disk, check.deletableEnd, found));
    }

    private void answered(Partition partition, Check check, long deletableEnd) {
        check.deletableEnd = Math.min(check.deletableEnd, deletableEnd);
        if (--check.awaited > 0 || partition.isGone()) return;
        if (!check.unclaimedHeaders.isEmpty()) {
            searchUnclaimed(partition, check);
            return;
        }
        check.phase = check.deletableEnd > partition.log().earliestOffset() ? Phase.DECIDED : Phase.IDLE;
        if (check.phase == Phase.DECIDED) check.again.run();
    }

    @Override
    public void applied(ClusterDelta delta) {
        checks.keySet().removeIf(Partition::isGone);
        firstExpiryMs.keySet().removeIf(Partition::isGone);
    }

    @Override
    public void stop() {
        checks.clear();
        searches.clear();
    }
}
