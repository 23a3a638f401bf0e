package moldau.status;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.GroupDescription;
import moldau.client.engine.admin.GroupDescription.Member;
import moldau.client.TopicPartition;

/// The partitions that count for a group's lag besides those with a committed offset: all of each topic that a member
/// subscribes to, whether or not it is assigned. Consumers that assign partitions themselves are no members, so their
/// group answers only for what it has committed.
public final class LagScope {
    private static final Set<String> REBALANCING = Set.of("PreparingRebalance", "CompletingRebalance");

    private LagScope() {}

    /// A classic group shows no subscriptions while it rebalances, so it may lag in more partitions than are known.
    public static boolean isHidden(GroupDescription group) {
        return isHidden(group.protocolType(), group.state());
    }

    static boolean isHidden(String protocolType, String state) {
        return protocolType.equals("consumer") && REBALANCING.contains(state);
    }

    /// The matches of a regular expression show only in the assignments.
    public static Set<String> topics(Collection<Member> members) {
        var topics = new TreeSet<String>();
        for (Member member : members) {
            topics.addAll(member.topics());
            for (TopicPartition each : member.assigned()) topics.add(each.topic());
        }
        return topics;
    }

    /// @param partitionCounts gives 0 for a topic that does not exist, or that the caller may not describe
    public static Set<TopicPartition> partitions(Collection<Member> members, ToIntFunction<String> partitionCounts) {
        var all = new HashSet<TopicPartition>();
        for (Member each : members) all.addAll(each.assigned());
        for (String topic : topics(members)) {
            for (int i = partitionCounts.applyAsInt(topic) - 1; i >= 0; i--) all.add(new TopicPartition(topic, i));
        }
        return all;
    }

    /// Looks up the members' topics with one request. Blocks.
    static ToIntFunction<String> partitionCounts(ClusterAdmin admin, Collection<Member> members) {
        Set<String> topics = topics(members);
        Map<String, Integer> counts = new HashMap<>();
        if (!topics.isEmpty()) {
            admin.topics().withBrokers(List.copyOf(topics)).topics()
                    .forEach(each -> counts.put(each.name(), each.partitions().size()));
        }
        return topic -> counts.getOrDefault(topic, 0);
    }
}
