package moldau.broker.upkeep;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import moldau.base.Disk;
import moldau.base.LogDir;
import moldau.base.Task;
import moldau.broker.coordinator.Brokers;
import moldau.broker.coordinator.CoordinatorTopics;
import moldau.broker.coordinator.UnreadSurvey;
import moldau.broker.partition.Component;
import moldau.broker.partition.GuardedJob;
import moldau.broker.partition.Partition;
import moldau.broker.partition.RetentionHolds;
import moldau.broker.partition.RetentionRoom;
import moldau.broker.partition.Shard;
import moldau.state.UnreadOffsets;
import moldau.state.cluster.ClusterDelta;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.DescribeClusterRequest;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.DescribeClusterResponse.Unread;
import moldau.wire.message.DescribeClusterResponse.UnreadOffset;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Has a retention that nobody has set wait for the running groups and the queues that are behind. On the shard's loop.
///
/// When records expire, one round asks all coordinators on behalf of all such partitions of the shard. [ReaderTable]
/// decides. The log itself ends the wait after a second period of retention.
public final class ReaderHolds implements RetentionHolds, Component {
    private static final Logger LOG = LoggerFactory.getLogger(ReaderHolds.class);
    /// The partitions of one check of retention come within a few turns, and share a round.
    private static final long GATHER_MS = 20;
    /// A result serves the slices of one check, and is too old for the next.
    private static final long VALID_MS = 5_000;
    private static final long WARNING_MS = 3_600_000;

    private final Shard shard;
    private final Brokers brokers;
    private final UnreadSurvey here;
    private final Function<LogDir, Disk> disks;
    private final GuardedJob job;
    private final Map<Partition, List<Task>> waiting = new LinkedHashMap<>();
    private final Map<Partition, Result> results = new HashMap<>();
    private final Map<Partition, Long> warnedMs = new HashMap<>();
    private Round round;
    private boolean isStopped;

    private record Result(ReaderTable.Facts facts, long atMs) {}

    public ReaderHolds(Shard shard, Brokers brokers, UnreadSurvey here, Function<LogDir, Disk> disks) {
        this.shard = shard;
        this.brokers = brokers;
        this.here = here;
        this.disks = disks;
        this.job = new GuardedJob(shard, "retention's wait for groups", () -> round = null, this::schedule);
    }

    @Override
    public long deletableBefore(Partition partition, long expiredEnd, Task again) {
        long nowMs = shard.clock().nowMs();
        if (results.get(partition) instanceof Result it && nowMs - it.atMs < VALID_MS) {
            long end = ReaderTable.deletableBefore(it.facts, expiredEnd);
            warn(partition, it.facts, end, expiredEnd);
            return end;
        }
        if (!job.isPaused()) waiting.computeIfAbsent(partition, _ -> new ArrayList<>(1)).add(again);
        schedule();
        return 0;
    }

    private void warn(Partition partition, ReaderTable.Facts facts, long end, long expiredEnd) {
        if (!(facts.unread() instanceof UnreadOffset it) || it.offset() >= expiredEnd) return;
        long nowMs = shard.clock().nowMs();
        if (end > it.offset()) {
            LOG.warn("Retention deletes records of {} that group {} has not read, because {} is more than {}% full",
                    partition.name(), it.groupId(), partition.directory().path(), RetentionRoom.USED_PERCENT_MAX);
        } else if (!warnedMs.containsKey(partition) || nowMs - warnedMs.get(partition) >= WARNING_MS) {
            warnedMs.put(partition, nowMs);
            LOG.warn("Records of {} have expired, and are kept for group {}, which is at offset {}. They are deleted"
                    + " after twice the retention, or when the disk is {}% full", partition.name(), it.groupId(),
                    it.offset(), RetentionRoom.USED_PERCENT_MAX);
        }
    }

    private void schedule() {
        if (round != null || waiting.isEmpty() || isStopped) return;
        round = new Round();
        shard.loop().at(shard.clock().nanosIn(GATHER_MS), job.task(round::begin));
    }

    @Override
    public void applied(ClusterDelta delta) {
        results.keySet().removeIf(Partition::isGone);
        warnedMs.keySet().removeIf(Partition::isGone);
    }

    @Override
    public void stop() {
        isStopped = true;
        round = null;
    }

    /// The partitions of a coordinator's topic for which no answer has come yet, each with its leader.
    private Map<Integer, Integer> coordinatorsOf(String name) {
        var leaders = new TreeMap<Integer, Integer>();
        if (shard.image().topic(name) instanceof TopicImage topic) {
            for (int i = 0; i < topic.partitionCount(); i++) leaders.put(i, topic.partition(i).leader());
        }
        return leaders;
    }

    private final class Round {
        private final Map<Partition, List<Task>> partitions = new LinkedHashMap<>();
        private final Set<LogDir> roomy = new TreeSet<>();
        private final Map<Integer, Integer> unheardGroups = coordinatorsOf(CoordinatorTopics.OFFSETS);
        private final Map<Integer, Integer> unheardQueues = coordinatorsOf(CoordinatorTopics.SHARES);
        private UnreadOffsets unread;
        private List<Partition> led;
        private int awaited = 1;

        void begin() {
            if (round != this) return;
            partitions.putAll(waiting);
            waiting.clear();
            partitions.keySet().removeIf(Partition::isGone);
            partitions.keySet().stream().map(Partition::directory).distinct().forEach(this::measure);
            led = partitions.keySet().stream().filter(Partition::isLeader).toList();
            List<Uuid> topics = led.stream().map(Partition::topicId).distinct().toList();
            unread = new UnreadOffsets(topics);
            var leaders = new TreeSet<>(unheardGroups.values());
            leaders.addAll(unheardQueues.values());
            if (!topics.isEmpty()) leaders.tailSet(0).forEach(broker -> ask(broker, topics));
            arrived();
        }

        private void measure(LogDir directory) {
            awaited++;
            RetentionRoom.measure(shard, directory, disks.apply(directory), job, hasRoom -> {
                if (hasRoom) roomy.add(directory);
                arrived();
            });
        }

        private void ask(int broker, List<Uuid> topics) {
            awaited++;
            if (brokers.isSelf(broker)) {
                here.ask(topics, answer -> shard.loop().insist(job.task(() -> heard(broker, answer))));
                return;
            }
            brokers.ask(broker, DescribeClusterRequest.DEFAULT.withUnreadOfTopics(topics), response -> job.run(() -> {
                if (response instanceof DescribeClusterResponse it && it.errorCode() == Errors.NONE) {
                    heard(broker, it.unread());
                } else {
                    arrived();
                }
            }));
        }

        /// @param answer null from Apache Kafka and earlier releases, whose groups nobody can wait for
        private void heard(int broker, Unread answer) {
            if (answer == null) {
                unheardGroups.values().removeIf(leader -> leader == broker);
                unheardQueues.values().removeIf(leader -> leader == broker);
            } else {
                answer.groupPartitions().forEach(unheardGroups::remove);
                answer.queuePartitions().forEach(unheardQueues::remove);
                answer.offsets().forEach(unread::add);
            }
            arrived();
        }

        private void arrived() {
            if (--awaited > 0 || round != this) return;
            round = null;
            boolean isWhole = unheardGroups.isEmpty() && unheardQueues.isEmpty();
            Set<Partition> asked = Set.copyOf(led);
            long nowMs = shard.clock().nowMs();
            partitions.forEach((each, tasks) -> {
                var facts = new ReaderTable.Facts(roomy.contains(each.directory()), isWhole && asked.contains(each),
                        unread.of(each.topicId(), each.index()));
                results.put(each, new Result(facts, nowMs));
                tasks.forEach(Task::run);
            });
            schedule();
        }
    }
}
