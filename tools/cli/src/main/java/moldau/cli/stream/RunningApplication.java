package moldau.cli.stream;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.fault.Malformed;
import moldau.cli.session.ClusterClients;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.GroupConversion;
import moldau.client.engine.admin.GroupDescription;
import moldau.client.engine.admin.Participants;
import moldau.client.engine.admin.RunningStreamsGroup;
import moldau.status.StreamsTopics;
import moldau.streams.engine.group.GroupInstances;
import moldau.wire.Errors;
import moldau.wire.message.DescribeGroupsResponse;
import moldau.wire.message.ListGroupsResponse;
import moldau.wire.message.MetadataResponse;

/// A Streams application as the cluster sees it: its group and its internal topics.
///
/// @param census the instances and their tasks; empty while a classic group is not stable
/// @param topics the full names of the internal topics
record RunningApplication(GroupDescription group, GroupInstances census, SortedSet<String> topics) {
    private static final String STREAMS = "streams";

    /// Returns the applications that are running or still have internal topics, sorted by id.
    static List<RunningApplication> all(ClusterClients cluster) {
        Map<String, String> groups = groups(cluster);
        return among(cluster, groups.keySet(), groups);
    }

    /// @throws Failure if there is no such application
    static RunningApplication named(ClusterClients cluster, String id) {
        Map<String, String> groups = groups(cluster);
        List<RunningApplication> found = groups.containsKey(id) ? among(cluster, Set.of(id), groups) : List.of();
        if (!found.isEmpty()) return found.getFirst();
        String what = groups.containsKey(id) ? "group '" + id + "' is not a Streams application"
                : "application '" + id + "' does not exist at " + cluster.address();
        throw Failure.of(Exit.NOT_FOUND, "M-1069 GROUP_ID_NOT_FOUND", what)
                .hint("all applications", "moldau stream ls");
    }

    /// The protocol type of each group that may be an application's.
    private static Map<String, String> groups(ClusterClients cluster) {
        Map<String, String> groups = new TreeMap<>();
        for (ListGroupsResponse.Group each : cluster.admin().groups().list(List.of(), List.of())) {
            if (List.of("", "consumer", STREAMS).contains(each.protocolType())) {
                groups.put(each.groupId(), each.protocolType());
            }
        }
        return groups;
    }

    private static List<String> topics(ClusterClients cluster) {
        return cluster.admin().topics().list().stream().map(MetadataResponse.Topic::name).toList();
    }

    /// Describes groups as Streams applications, and leaves out the ordinary consumer groups.
    private static List<RunningApplication> among(ClusterClients cluster, Set<String> ids, Map<String, String> groups) {
        List<String> topics = topics(cluster);
        var bulk = cluster.admin().groups();
        var byProtocol = ids.stream().collect(Collectors.partitioningBy(id -> groups.get(id).equals(STREAMS)));
        var streams = bulk.running(byProtocol.get(true)).allExcept(Errors.GROUP_ID_NOT_FOUND);
        // A group with the consumer protocol is not found among the classic ones.
        var classic = bulk.describeClassic(byProtocol.get(false), false).await().allExcept(Errors.GROUP_ID_NOT_FOUND);
        var found = new ArrayList<RunningApplication>();
        for (String id : ids) {
            SortedSet<String> own = StreamsTopics.of(id, groups.keySet(), topics);
            try {
                if (streams.containsKey(id)) found.add(of(streams.get(id).value(), own));
                if (classic.containsKey(id)) of(classic.get(id).value(), own).ifPresent(found::add);
            } catch (Malformed strange) {
                throw Failure.of(Exit.FAILED, "M-2041 UNREADABLE_GROUP", "the members of '" + id
                        + "' cannot be read: " + strange.getMessage());
            }
        }
        return found;
    }

    private static RunningApplication of(RunningStreamsGroup group, SortedSet<String> topics) {
        return new RunningApplication(GroupConversion.of(group), GroupInstances.of(group), topics);
    }

    private static Optional<RunningApplication> of(DescribeGroupsResponse.Group group, SortedSet<String> topics) {
        Participants members = GroupConversion.participants(group);
        boolean isStreams = members.assignor().equals(GroupInstances.ASSIGNOR);
        if (!isStreams && (topics.isEmpty() || !members.assignor().isEmpty())) return Optional.empty();
        return Optional.of(new RunningApplication(
                GroupConversion.of(group), GroupInstances.of(isStreams ? members.all() : List.of()), topics));
    }

    String id() {
        return group.group();
    }

    /// Returns the group's state, such as `Stable`.
    String state() {
        return group.state();
    }

    /// Stores that have a changelog.
    SortedSet<String> stores() {
        SortedSet<String> stores = new TreeSet<>();
        for (String each : topics) {
            if (each.endsWith(StreamsTopics.CHANGELOG)) stores.add(withoutId(each, StreamsTopics.CHANGELOG));
        }
        return stores;
    }

    /// Returns the repartition and foreign-key join topics, without the application id prefix.
    SortedSet<String> between() {
        SortedSet<String> between = new TreeSet<>();
        for (String each : topics) if (!each.endsWith(StreamsTopics.CHANGELOG)) between.add(withoutId(each, ""));
        return between;
    }

    private String withoutId(String topic, String ending) {
        return topic.substring(id().length() + 1, topic.length() - ending.length());
    }

    /// Topics that each sub-topology reads, with the number of its tasks.
    Map<Integer, SubTopology> subTopologies() {
        Map<Integer, SubTopology> found = new TreeMap<>();
        census.tasks().forEach((task, inputs) -> {
            SubTopology before = found.getOrDefault(task.subtopology(), new SubTopology(0, new TreeSet<>()));
            for (TopicPartition each : inputs) before.topics().add(each.topic());
            found.put(task.subtopology(), new SubTopology(before.tasks() + 1, before.topics()));
        });
        return found;
    }

    record SubTopology(int tasks, SortedSet<String> topics) {}

    /// Returns an outline of the topology from the group's assignment: each sub-topology's input topics and tasks.
    TopologyText drawn() {
        List<TopologyText.Part> parts = new ArrayList<>();
        subTopologies().forEach((id, each) -> {
            var tasks = new TopologyText.Node(TopologyText.Kind.SOURCE,
                    "tasks " + id + "_0 to " + id + "_" + (each.tasks() - 1), List.copyOf(each.topics()), List.of());
            parts.add(new TopologyText.Part(id, false, Map.of(tasks.name(), tasks)));
        });
        return new TopologyText(parts);
    }
}
