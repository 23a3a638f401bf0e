package moldau.state.streams;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import moldau.wire.message.StreamsGroupHeartbeatRequest;
import moldau.wire.record.StreamsGroupTopologyValue;
import moldau.wire.record.StreamsGroupTopologyValue.Copartition;
import moldau.wire.record.StreamsGroupTopologyValue.Subtopology;
import moldau.wire.record.StreamsGroupTopologyValue.TopicConfig;
import moldau.wire.record.StreamsGroupTopologyValue.TopicInfo;

/// What a streams group computes, as far as its broker knows: sub-topologies with the topics they read and write.
public record GroupTopology(StreamsGroupTopologyValue value) {
    public static final GroupTopology NONE = new GroupTopology(new StreamsGroupTopologyValue(-1, List.of()));

    public static GroupTopology of(StreamsGroupHeartbeatRequest.Topology told) {
        return new GroupTopology(new StreamsGroupTopologyValue(told.epoch(), told.subtopologies().stream()
                .map(each -> new Subtopology(each.subtopologyId(), each.sourceTopics(), each.sourceTopicRegex(),
                        topics(each.stateChangelogTopics()), each.repartitionSinkTopics(),
                        topics(each.repartitionSourceTopics()), each.copartitionGroups().stream()
                                .map(it -> new Copartition(
                                        it.sourceTopics(), it.sourceTopicRegex(), it.repartitionSourceTopics()))
                                .toList()))
                .toList()));
    }

    private static List<TopicInfo> topics(List<StreamsGroupHeartbeatRequest.TopicInfo> told) {
        return told.stream().map(each -> new TopicInfo(each.name(), each.partitions(), each.replicationFactor(),
                each.topicConfigs().stream().map(it -> new TopicConfig(it.key(), it.value())).toList())).toList();
    }

    public int epoch() {
        return value.epoch();
    }

    public List<Subtopology> subtopologies() {
        return value.subtopologies();
    }

    /// The topics that have to be there before it can run: sources, repartition topics and changelogs.
    public SortedSet<String> neededTopics() {
        var names = new TreeSet<String>();
        for (Subtopology each : subtopologies()) {
            names.addAll(inputs(each));
            for (TopicInfo changelog : each.stateChangelogTopics()) names.add(changelog.name());
        }
        return names;
    }

    /// Every topic that it names.
    public SortedSet<String> allTopics() {
        SortedSet<String> names = neededTopics();
        for (Subtopology each : subtopologies()) names.addAll(each.repartitionSinkTopics());
        return names;
    }

    /// The topics that the tasks of a sub-topology read.
    public static List<String> inputs(Subtopology subtopology) {
        var names = new ArrayList<>(subtopology.sourceTopics());
        for (TopicInfo each : subtopology.repartitionSourceTopics()) names.add(each.name());
        return names;
    }

    /// The id of the sub-topology that reads a topic; null if none does.
    public String readerOf(String topic) {
        for (Subtopology each : subtopologies()) {
            if (inputs(each).contains(topic)) return each.subtopologyId();
        }
        return null;
    }

    /// The groups of topics in a sub-topology that must be co-partitioned. Overlapping groups are merged.
    static List<Set<String>> joined(Subtopology subtopology) {
        var groups = new ArrayList<Set<String>>();
        for (Copartition each : subtopology.copartitionGroups()) {
            var group = new TreeSet<String>();
            for (int index : each.sourceTopics()) group.add(subtopology.sourceTopics().get(index));
            for (int index : each.repartitionSourceTopics()) {
                group.add(subtopology.repartitionSourceTopics().get(index).name());
            }
            for (Set<String> other : groups) {
                if (other.stream().anyMatch(group::contains)) group.addAll(other);
            }
            groups.removeIf(group::containsAll);
            if (!group.isEmpty()) groups.add(group);
        }
        return groups;
    }

    /// Whether both say the same, in whatever order.
    public boolean isSameAs(GroupTopology other) {
        return epoch() == other.epoch() && unordered().equals(other.unordered());
    }

    private Map<String, List<Set<?>>> unordered() {
        var all = new HashMap<String, List<Set<?>>>();
        for (Subtopology each : subtopologies()) {
            all.put(each.subtopologyId(), List.of(Set.copyOf(each.sourceTopics()),
                    Set.copyOf(each.repartitionSinkTopics()), unordered(each.repartitionSourceTopics()),
                    unordered(each.stateChangelogTopics()), Set.copyOf(joined(each))));
        }
        return all;
    }

    private static Set<?> unordered(List<TopicInfo> topics) {
        return topics.stream().map(each -> List.of(each.name(), each.partitions(), each.replicationFactor(),
                Set.copyOf(each.topicConfigs()))).collect(Collectors.toSet());
    }

    /// Validates the topology independently of any cluster. Returns the error message, or an empty string.
    public String fault() {
        var ids = new HashSet<String>();
        for (Subtopology each : subtopologies()) {
            String fault = ids.add(each.subtopologyId()) ? fault(each) : "appears twice";
            if (!fault.isEmpty()) return "Sub-topology " + each.subtopologyId() + " " + fault + ".";
        }
        var open = new TreeSet<>(TopologyLayout.repartitions(this).keySet());
        open.removeAll(TopologyLayout.counts(this, _ -> 1).keySet());
        return open.isEmpty() ? "" : "The number of partitions of " + open.first() + " cannot be determined: no"
                + " sub-topology that writes to it has an input with a known number of partitions.";
    }

    private static String fault(Subtopology subtopology) {
        if (inputs(subtopology).isEmpty()) return "reads no topic";
        for (TopicInfo each : subtopology.stateChangelogTopics()) {
            if (each.partitions() != 0) {
                return "sets the number of partitions of " + each.name() + ", which must follow from its tasks";
            }
        }
        for (TopicInfo each : subtopology.repartitionSourceTopics()) {
            if (each.partitions() < 0) return "asks for " + each.partitions() + " partitions for " + each.name();
        }
        for (Copartition each : subtopology.copartitionGroups()) {
            if (!areWithin(each.sourceTopics(), subtopology.sourceTopics())
                    || !areWithin(each.repartitionSourceTopics(), subtopology.repartitionSourceTopics())) {
                return "joins a topic that it does not read";
            }
        }
        return "";
    }

    private static boolean areWithin(List<Short> indexes, List<?> list) {
        return indexes.stream().allMatch(each -> each >= 0 && each < list.size());
    }
}
