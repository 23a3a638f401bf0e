package moldau.server.lag;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import moldau.client.engine.admin.GroupDescription.Member;
import moldau.client.TopicPartition;
import moldau.state.group.GroupSnapshot;
import moldau.state.group.offsets.TopicOffsets;
import moldau.status.BrokerOffsets;
import moldau.status.LagScope;
import moldau.status.MemberFetches;
import moldau.status.PartitionLag;

/// Counts the lag in records of one group after the other, and keeps single partitions for as long as its limits allow.
/// No I/O.
final class LagTally {

    private static final int SERIES_OF_A_PARTITION = 4;

    /// The order in which groups get their partitions kept: those with members, and then by their latest commits.
    static final Comparator<GroupSnapshot> BY_RANK = (a, b) -> {
        int order = Long.compare(rank(b), rank(a));
        return order != 0 ? order : a.listing().groupId().compareTo(b.listing().groupId());
    };

    /// @param seriesMax past so many series, groups without members give only sums
    /// @param partitionsMax what the memory allows, for all groups
    record Limits(int seriesMax, int partitionsMax) {}

    private final Limits limits;
    private final BrokerOffsets starts;
    private final BrokerOffsets ends;
    private final MemberFetches fetches;
    private KnownBeginnings beginnings = new KnownBeginnings();
    private long detailed;
    private long sampled;
    private Map<TopicOffsets, TopicLag> counts = new IdentityHashMap<>();
    /// The counts of the previous round. They hold for as long as the offsets and the logs are the same.
    private Map<TopicOffsets, TopicLag> earlier = Map.of();
    private Set<String> unchangedTopics = Set.of();

    LagTally(Limits limits, BrokerOffsets starts, BrokerOffsets ends, MemberFetches fetches) {
        this.limits = limits;
        this.starts = starts;
        this.ends = ends;
        this.fetches = fetches;
    }

    /// Takes over where members began, and the counts in the topics whose logs have not changed since.
    void follow(LagTally previous) {
        beginnings = previous.beginnings;
        beginnings.nextRound();
        unchangedTopics = ends.byTopic().keySet().stream()
                .filter(topic -> Arrays.equals(ends.byTopic().get(topic), previous.ends.byTopic().get(topic))
                        && Arrays.equals(starts.byTopic().get(topic), previous.starts.byTopic().get(topic)))
                .collect(Collectors.toSet());
        earlier = previous.counts;
        counts = new IdentityHashMap<>(earlier.size());
    }

    private static long rank(GroupSnapshot group) {
        if (group.members() > 0) return Long.MAX_VALUE;
        long lastMs = 0;
        for (TopicOffsets each : group.offsets()) lastMs = Math.max(lastMs, each.lastCommitWallMs());
        return lastMs;
    }

    /// Returns the partitions of the members' topics that have no committed offset.
    static Set<TopicPartition> uncommitted(GroupSnapshot group, List<Member> members, BrokerOffsets ends) {
        if (members.isEmpty()) return Set.of();
        var byTopic = group.offsets().stream().collect(Collectors.toMap(TopicOffsets::topic, each -> each));
        return LagScope.partitions(members, ends::partitionCount).stream()
                .filter(at -> !byTopic.containsKey(at.topic()) || byTopic.get(at.topic()).offset(at.partition()) < 0)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    GroupLag ofConsumers(GroupSnapshot group, List<Member> members) {
        String name = group.listing().groupId();
        Set<TopicPartition> uncommitted = uncommitted(group, members, ends);
        var committed = new ArrayList<TopicOffsets>(group.offsets().size());
        int count = uncommitted.size();
        for (TopicOffsets each : group.offsets()) {
            if (!ends.byTopic().containsKey(each.topic())) continue;
            committed.add(each);
            count += each.partitions().length;
        }
        boolean isDetailed = admits(group, count);
        if (uncommitted.isEmpty()) {
            var topics = new ArrayList<TopicLag>(committed.size());
            for (TopicOffsets each : committed) topics.add(count(each, isDetailed));
            return new GroupLag(name, group.members(), true, topics);
        }
        var all = new ArrayList<PartitionLag>(count);
        for (TopicOffsets each : committed) all.addAll(partitions(each));
        Map<TopicPartition, Long> firsts =
                beginnings.of(name, members, uncommitted, fetches.firstOffsets(name, members, uncommitted::contains));
        for (TopicPartition each : uncommitted) add(each, -1, firsts.getOrDefault(each, PartitionLag.UNKNOWN), all);
        return byTopic(group, all, isDetailed);
    }

    private TopicLag count(TopicOffsets offsets, boolean isDetailed) {
        String topic = offsets.topic();
        TopicLag lag = unchangedTopics.contains(topic) ? earlier.get(offsets) : null;
        if (lag == null || lag.isDetailed() != isDetailed) {
            lag = isDetailed ? TopicLag.detailed(topic, partitions(offsets))
                    : TopicLag.summed(offsets, starts.byTopic().get(topic), ends.byTopic().get(topic));
        }
        if (!isDetailed) lag = sample(lag);
        if (!lag.lacksSample()) counts.put(offsets, lag);
        return lag;
    }

    private List<PartitionLag> partitions(TopicOffsets topic) {
        var all = new ArrayList<PartitionLag>(topic.partitions().length);
        for (int i = 0; i < topic.partitions().length; i++) {
            if (topic.offsets()[i] < 0) continue;
            add(new TopicPartition(topic.topic(), topic.partitions()[i]), topic.offsets()[i], -1, all);
        }
        return all;
    }

    private void add(TopicPartition at, long offset, long firstFetched, List<PartitionLag> to) {
        long[] ofTopic = ends.byTopic().get(at.topic());
        if (ofTopic == null || at.partition() < 0 || at.partition() >= ofTopic.length) return;
        to.add(PartitionLag.of(at, offset, firstFetched, starts.of(at), ends.of(at)));
    }

    /// @param lags null if they are not known
    GroupLag ofQueue(GroupSnapshot group, List<PartitionLag> lags) {
        return lags == null ? new GroupLag(group.listing().groupId(), group.members(), false, List.of())
                : byTopic(group, lags, admits(group, lags.size()));
    }

    private GroupLag byTopic(GroupSnapshot group, List<PartitionLag> all, boolean isDetailed) {
        var topics = new ArrayList<TopicLag>();
        all.stream().collect(Collectors.groupingBy(each -> each.partition().topic(), TreeMap::new, Collectors.toList()))
                .forEach((topic, its) -> topics.add(TopicLag.detailed(topic, its)));
        if (!isDetailed) topics.replaceAll(each -> sample(each.withoutDetail()));
        return new GroupLag(group.listing().groupId(), group.members(), true, topics);
    }

    private boolean admits(GroupSnapshot group, int partitions) {
        long wanted = detailed + partitions;
        boolean fits = wanted <= limits.partitionsMax
                && (group.members() > 0 || wanted * SERIES_OF_A_PARTITION <= limits.seriesMax);
        if (fits) detailed = wanted;
        return fits;
    }

    private TopicLag sample(TopicLag sums) {
        sampled += sums.partitions().size();
        return sampled <= limits.partitionsMax ? sums : sums.with(List.of());
    }
}
