package moldau.client.engine.group;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.client.TopicPartition;

/// How partitions are shared out where a program asks for nothing else. The same as in Apache's
/// clients, so that it does not matter who leads.
public enum PlainAssignors implements Assignor {
    /// Per topic, consecutive partitions for each member in order; the first ones get one more.
    RANGE("range", "RangeAssignor"),
    /// All partitions of all topics, one after the other to the members in turn.
    ROUND_ROBIN("roundrobin", "RoundRobinAssignor");

    private final String label;
    private final String className;

    PlainAssignors(String label, String className) {
        this.label = label;
        this.className = className;
    }

    @Override
    public String label() {
        return label;
    }

    /// By its name in the protocol or in `partition.assignment.strategy`; null if it is none of
    /// these.
    public static PlainAssignors named(String name) {
        for (PlainAssignors each : values()) {
            if (each.label.equals(name) || name.endsWith(each.className)) return each;
        }
        return null;
    }

    @Override
    public Plan assign(List<Member> members, Map<String, Integer> counts) {
        return assign(members, counts, Map.of());
    }

    @Override
    public Plan assign(List<Member> members, Map<String, Integer> counts, Map<TopicPartition, Set<String>> racks) {
        var shares = new LinkedHashMap<String, Share>();
        partitions(members, counts, new ReplicaRacks(racks))
                .forEach((member, its) -> shares.put(member, new Share(its, null)));
        return new Plan(shares, counts);
    }

    /// @param counts partitions by topic; topics that are not there are left out
    /// @return by member id; every member has an entry
    public Map<String, List<TopicPartition>> partitions(List<Member> members, Map<String, Integer> counts) {
        return partitions(members, counts, new ReplicaRacks(Map.of()));
    }

    private Map<String, List<TopicPartition>> partitions(
            List<Member> members, Map<String, Integer> counts, ReplicaRacks racks) {
        var sorted = new ArrayList<>(members);
        sorted.sort(null);
        var shares = new LinkedHashMap<String, List<TopicPartition>>();
        for (Member each : sorted) shares.put(each.memberId(), new ArrayList<>());
        var topics = new TreeSet<String>();
        for (Member each : members) topics.addAll(each.topics());
        topics.retainAll(new TreeMap<>(counts).keySet());
        switch (this) {
            case RANGE -> range(sorted, topics, counts, racks, shares);
            case ROUND_ROBIN -> roundRobin(sorted, topics, counts, shares);
        }
        return shares;
    }

    private static void range(List<Member> sorted, TreeSet<String> topics, Map<String, Integer> counts,
            ReplicaRacks racks, Map<String, List<TopicPartition>> shares) {
        record Kind(List<String> takers, int count) {}
        var byId = new HashMap<String, Member>();
        for (Member each : sorted) byId.put(each.memberId(), each);
        var alike = new LinkedHashMap<Kind, List<String>>();
        for (String topic : topics) {
            var takers = new ArrayList<String>();
            for (Member each : sorted) if (each.topics().contains(topic)) takers.add(each.memberId());
            alike.computeIfAbsent(new Kind(takers, counts.get(topic)), _ -> new ArrayList<>()).add(topic);
        }
        alike.forEach((kind, its) ->
                new TopicRanges(its, kind.takers().stream().map(byId::get).toList(), kind.count())
                        .shareOut(racks, shares));
        for (List<TopicPartition> each : shares.values()) each.sort(null);
    }

    private static void roundRobin(List<Member> sorted, TreeSet<String> topics,
            Map<String, Integer> counts, Map<String, List<TopicPartition>> shares) {
        int turn = 0;
        for (String topic : topics) {
            for (int partition = 0; partition < counts.get(topic); partition++) {
                while (!sorted.get(turn % sorted.size()).topics().contains(topic)) turn++;
                shares.get(sorted.get(turn++ % sorted.size()).memberId())
                        .add(new TopicPartition(topic, partition));
            }
        }
    }
}
