package moldau.server.lag;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import moldau.state.group.GroupSnapshot;
import moldau.state.group.offsets.TopicOffsets;
import moldau.status.GroupPosition;
import moldau.status.PartitionLag;

/// Measures how fast the offsets of groups advance. A rate spans two rounds, because the history takes one sample in
/// that time, and would otherwise miss half of all commits.
final class ReadRates {

    private record Round(long atNanos, Map<String, List<TopicOffsets>> offsets) {}

    private final ArrayDeque<Round> rounds = new ArrayDeque<>();

    void add(List<GroupSnapshot> groups, List<GroupLag> lags, long nowNanos) {
        Map<String, List<TopicOffsets>> offsets = HashMap.newHashMap(groups.size());
        var queues = new HashSet<String>();
        for (GroupSnapshot each : groups) {
            if (GroupPosition.isQueue(each.listing())) queues.add(each.listing().groupId());
            else offsets.put(each.listing().groupId(), each.offsets());
        }
        for (GroupLag each : lags) if (queues.contains(each.group())) offsets.put(each.group(), startOffsets(each));
        rounds.add(new Round(nowNanos, offsets));
        if (rounds.size() > 3) rounds.remove();
    }

    private static List<TopicOffsets> startOffsets(GroupLag queue) {
        return queue.topics().stream().map(each -> new TopicOffsets(each.topic(),
                each.partitions().stream().mapToInt(it -> it.partition().partition()).toArray(),
                each.partitions().stream().mapToLong(PartitionLag::offset).toArray(), 0)).toList();
    }

    /// Returns -1 for a group that is new here.
    double perSecond(String group) {
        List<TopicOffsets> before = rounds.getFirst().offsets.get(group);
        List<TopicOffsets> now = rounds.getLast().offsets.get(group);
        if (before == null || rounds.size() == 1) return -1;
        if (before == now) return 0;
        var byTopic = before.stream().collect(Collectors.toMap(TopicOffsets::topic, each -> each));
        double read = 0;
        for (TopicOffsets topic : now) {
            for (int i = 0; i < topic.partitions().length && byTopic.containsKey(topic.topic()); i++) {
                long was = byTopic.get(topic.topic()).offset(topic.partitions()[i]);
                if (was >= 0) read += Math.max(0, topic.offsets()[i] - was);
            }
        }
        return read * 1e9 / (rounds.getLast().atNanos - rounds.getFirst().atNanos);
    }
}
