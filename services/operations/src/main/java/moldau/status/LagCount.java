package moldau.status;

import static moldau.status.PartitionLag.UNKNOWN;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.GroupDescription;
import moldau.wire.message.MetadataResponse;

/// Computes a group's lag, so that commands, console, metrics and warnings share one definition.
///
/// - A consumer group's lag covers the partitions with a committed offset, and those of its [LagScope].
/// - It counts from the committed offset, or from the log start offset if that is higher. Without a commit, it counts
///   from where the partition's member began to fetch, and is unknown if no broker can say that.
/// - It is unknown if the committed offset lies beyond the end of the log, because the group may skip any number of
///   records, or read all again.
/// - A share group's lag is its unfinished records, except those whose delivery is delayed until later. In a partition
///   that no member has fetched from yet, it counts from the offset that `share.auto.offset.reset` would select.
///
/// The methods block on requests to the brokers.
public final class LagCount {
    private LagCount() {}

    /// Returns the lag of one group in each of its partitions.
    public static List<PartitionLag> of(ClusterAdmin admin, GroupPosition group) {
        return of(admin, group, ends(admin, List.of(group)));
    }

    /// @param ends the end offsets of the partitions whose leaders respond
    public static List<PartitionLag> of(ClusterAdmin admin, GroupPosition group, Map<TopicPartition, Long> ends) {
        return of(admin, List.of(group), ends).get(group.name());
    }

    /// Returns the lags by the groups' names, in the order of `groups`.
    public static Map<String, List<PartitionLag>> of(
            ClusterAdmin admin, Collection<GroupPosition> groups, Map<TopicPartition, Long> givenEnds) {
        Map<TopicPartition, Long> ends = notOlderThanOffsets(admin, groups, givenEnds);
        var behind = new HashSet<TopicPartition>();
        for (GroupPosition group : groups) behind.addAll(behind(group, ends));
        Map<TopicPartition, Long> starts = LeaderOffsets.of(admin, behind, AdminOffsets.EARLIEST);
        MemberFetches fetches = fetches(admin, groups, starts, ends);
        var lags = new LinkedHashMap<String, List<PartitionLag>>();
        var ofQueues = new LinkedHashMap<String, List<PartitionLag>>();
        for (GroupPosition group : groups) {
            lags.put(group.name(), byOffsets(group, fetches, starts, ends));
            if (group.isQueue()) ofQueues.put(group.name(), lags.get(group.name()));
        }
        lags.putAll(QueueLags.of(admin, ofQueues));
        return lags;
    }

    /// The caller may have read an end before the group committed, so only a newer end shows that an offset is wrong.
    private static Map<TopicPartition, Long> notOlderThanOffsets(
            ClusterAdmin admin, Collection<GroupPosition> groups, Map<TopicPartition, Long> ends) {
        var passed = new HashSet<TopicPartition>();
        for (GroupPosition group : groups) {
            group.offsets().forEach((at, it) -> {
                if (it.offset() > ends.getOrDefault(at, Long.MAX_VALUE)) passed.add(at);
            });
        }
        if (passed.isEmpty()) return ends;
        var newer = new HashMap<>(ends);
        newer.keySet().removeAll(passed);
        newer.putAll(LeaderOffsets.of(admin, passed, AdminOffsets.LATEST));
        return newer;
    }

    private static List<TopicPartition> behind(GroupPosition group, Map<TopicPartition, Long> ends) {
        return group.partitions().stream().filter(at -> group.offset(at) < ends.getOrDefault(at, UNKNOWN)).toList();
    }

    /// Asks the leaders of the partitions that have records and a member, but no commit.
    private static MemberFetches fetches(ClusterAdmin admin, Collection<GroupPosition> groups,
            Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {
        var members = new HashMap<String, List<GroupDescription.Member>>();
        var wanted = new HashSet<TopicPartition>();
        for (GroupPosition group : groups) {
            var its = group.covered().stream().filter(each -> group.offset(each) < 0
                    && starts.getOrDefault(each, 0L) < ends.getOrDefault(each, UNKNOWN)).toList();
            if (its.isEmpty() || group.readers().isEmpty()) continue;
            members.put(group.name(), group.readers());
            wanted.addAll(its);
        }
        if (wanted.isEmpty()) return MemberFetches.NONE;
        List<String> topics = wanted.stream().map(TopicPartition::topic).distinct().toList();
        List<Integer> leaders = admin.topics().withBrokers(topics).topics().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(each -> wanted.contains(new TopicPartition(topic.name(), each.partitionIndex()))))
                .map(MetadataResponse.Partition::leaderId).filter(each -> each >= 0).distinct().toList();
        return MemberFetches.ask(admin, leaders, members, topics, false);
    }

    /// Counts from offsets alone. A share group without a start offset counts from the start of the log here.
    public static List<PartitionLag> byOffsets(GroupPosition group, MemberFetches fetches,
            Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {
        Map<TopicPartition, Long> firsts = group.isQueue() ? starts
                : fetches.firstOffsets(group.name(), group.readers(), each -> group.offset(each) < 0);
        return group.partitions().stream().map(each -> PartitionLag.of(each, group.offset(each),
                firsts.getOrDefault(each, UNKNOWN), starts.getOrDefault(each, UNKNOWN),
                ends.getOrDefault(each, UNKNOWN))).toList();
    }

    /// Turns the result of [#byOffsets] into the lag of a share group.
    public static List<PartitionLag> ofQueue(ClusterAdmin admin, String group, List<PartitionLag> ofLog) {
        return QueueLags.of(admin, Map.of(group, ofLog)).get(group);
    }

    /// Returns the end offsets of all partitions that have a leader, in the topics that the groups read.
    static Map<TopicPartition, Long> ends(ClusterAdmin admin, Collection<GroupPosition> groups) {
        var topics = new TreeSet<String>();
        for (GroupPosition group : groups) for (TopicPartition each : group.partitions()) topics.add(each.topic());
        if (topics.isEmpty()) return Map.of();
        var led = new ArrayList<TopicPartition>();
        for (MetadataResponse.Topic topic : admin.topics().withBrokers(List.copyOf(topics)).topics()) {
            for (MetadataResponse.Partition each : topic.partitions()) {
                if (each.leaderId() >= 0) led.add(new TopicPartition(topic.name(), each.partitionIndex()));
            }
        }
        return LeaderOffsets.of(admin, led, AdminOffsets.LATEST);
    }
}
