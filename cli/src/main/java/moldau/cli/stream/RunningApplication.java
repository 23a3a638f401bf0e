package moldau.cli.stream;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.base.fault.Malformed;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;
import moldau.client.Groups;
import moldau.client.TopicPartition;
import moldau.streams.engine.group.Census;
import moldau.wire.message.ListGroupsResponse;
import moldau.wire.message.MetadataResponse;

/// What a cluster knows of an application: its group, and the topics it has for itself.
///
/// @param state of the group, such as `Stable`
/// @param census of its instances; without any while the group is not stable
/// @param topics for itself, by their names in the cluster
record RunningApplication(String id, String state, Census census, SortedSet<String> topics) {
    private static final String CHANGELOG = "-changelog";
    private static final String REPARTITION = "-repartition";
    /// Between the two sides of a join by foreign key; a name of the program's may stand in the middle.
    private static final List<String> FOREIGN_KEYS =
            List.of("-subscription-registration-topic", "-subscription-response-topic");

    /// Applications that run or have left topics of their own, by their ids.
    static List<RunningApplication> all(ClusterClients cluster) {
        List<String> groups = groups(cluster);
        List<String> topics = topics(cluster);
        List<RunningApplication> found = new ArrayList<>();
        for (String each : groups) {
            RunningApplication one = of(cluster.admin().groups(), each, groups, topics);
            if (one != null) found.add(one);
        }
        return found;
    }

    /// @throws Failure if there is no such application
    static RunningApplication named(ClusterClients cluster, String id) {
        List<String> groups = groups(cluster);
        RunningApplication found = groups.contains(id)
                ? of(cluster.admin().groups(), id, groups, topics(cluster)) : null;
        if (found != null) return found;
        String what = groups.contains(id) ? "group '" + id + "' is no Streams application"
                : "no application '" + id + "' at " + cluster.address();
        throw Failure.of(Exit.NOT_FOUND, "M-1069 GROUP_ID_NOT_FOUND", what)
                .hint("all applications", "moldau stream ls");
    }

    private static List<String> groups(ClusterClients cluster) {
        return cluster.admin().groups().list(List.of(), List.of()).stream()
                .filter(each -> each.protocolType().isEmpty() || each.protocolType().equals("consumer"))
                .map(ListGroupsResponse.Group::groupId).toList();
    }

    private static List<String> topics(ClusterClients cluster) {
        return cluster.admin().topics().stream().map(MetadataResponse.Topic::name).toList();
    }

    /// @return null if the group is of other consumers
    private static RunningApplication of(
            Groups admin, String id, List<String> groups, List<String> topics) {
        SortedSet<String> own = own(id, groups, topics);
        Groups.Participants group = admin.participants(id);
        boolean isStreams = group.assignor().equals(Census.ASSIGNOR);
        if (!isStreams && (own.isEmpty() || !group.assignor().isEmpty())) return null;
        try {
            return new RunningApplication(id, group.state(),
                    Census.of(isStreams ? group.all() : List.of()), own);
        } catch (Malformed strange) {
            throw Failure.of(Exit.FAILED, "M-2041 UNREADABLE_GROUP", "the members of '" + id
                    + "' cannot be read: " + strange.getMessage());
        }
    }

    /// An application `a` does not have the topics of `a-b`.
    private static SortedSet<String> own(String id, List<String> groups, List<String> topics) {
        SortedSet<String> own = new TreeSet<>();
        for (String topic : topics) {
            if (!topic.startsWith(id + "-") || !isInternal(topic)) continue;
            boolean isAnothers = groups.stream().anyMatch(
                    other -> other.startsWith(id + "-") && topic.startsWith(other + "-"));
            if (!isAnothers) own.add(topic);
        }
        return own;
    }

    static boolean isInternal(String topic) {
        return topic.endsWith(CHANGELOG) || topic.endsWith(REPARTITION) || isOfForeignKeys(topic);
    }

    private static boolean isOfForeignKeys(String topic) {
        return topic.endsWith("-topic") && topic.contains("KTABLE-FK-JOIN-SUBSCRIPTION-")
                || FOREIGN_KEYS.stream().anyMatch(topic::endsWith);
    }

    /// Stores that have a changelog.
    SortedSet<String> stores() {
        SortedSet<String> stores = new TreeSet<>();
        for (String each : topics) {
            if (each.endsWith(CHANGELOG)) stores.add(withoutId(each, CHANGELOG));
        }
        return stores;
    }

    /// Topics between its sub-topologies, as its program names them.
    SortedSet<String> between() {
        SortedSet<String> between = new TreeSet<>();
        for (String each : topics) if (!each.endsWith(CHANGELOG)) between.add(withoutId(each, ""));
        return between;
    }

    private String withoutId(String topic, String ending) {
        return topic.substring(id.length() + 1, topic.length() - ending.length());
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

    /// What can be seen of its program from outside: what each sub-topology reads, and how many tasks share
    /// that.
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
