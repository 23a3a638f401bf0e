package moldau.streams.engine.run;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import moldau.client.TopicPartition;
import moldau.client.engine.group.HeldPartitions;
import moldau.streams.StreamsConfig;
import moldau.streams.engine.clients.InnerClients;
import moldau.streams.engine.clients.TaskConsumer;
import moldau.streams.engine.group.Announcement;
import moldau.streams.engine.group.StreamsMembership.Orders;
import moldau.streams.engine.group.ThreadAssignment;
import moldau.streams.engine.group.ThreadSubscription;
import moldau.streams.engine.topology.SubTopology;
import moldau.streams.engine.topology.TopologyPlan;
import moldau.streams.errors.TaskAssignmentException;
import moldau.streams.processor.TaskId;
import moldau.streams.state.HostInfo;
import moldau.wire.message.StreamsGroupHeartbeatRequest;
import moldau.wire.message.StreamsGroupHeartbeatRequest.Copartition;
import moldau.wire.message.StreamsGroupHeartbeatRequest.KeyValue;
import moldau.wire.message.StreamsGroupHeartbeatRequest.Subtopology;
import moldau.wire.message.StreamsGroupHeartbeatRequest.TopicInfo;
import moldau.wire.message.StreamsGroupHeartbeatResponse;
import moldau.wire.message.StreamsGroupHeartbeatResponse.EndpointPartitions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Adapts a stream thread to a streams group (KIP-1071). It describes the topology to the broker, and converts the
/// broker's assignments to the classic format, so that the rest of the thread is the same for both protocols.
final class StreamsGroupTasks {
    private static final Logger LOG = LoggerFactory.getLogger(StreamsGroupTasks.class);

    private final Application application;
    private final StreamsMember member;
    private Orders last;

    private StreamsGroupTasks(Application application, StreamsMember member) {
        this.application = application;
        this.member = member;
    }

    /// Creates a thread's main consumer. It uses the streams protocol if that is configured and supports the
    /// application.
    static TaskConsumer consumer(Application application, StreamsMember member, String thread, int number) {
        if (!application.asksForStreamsGroup()) return application.clients().consumer(thread, number);
        String hindrance = application.inputs().pattern() != null ? "it reads topics by a pattern"
                : !application.clients().hasPlainMembers() ? "it has a KafkaClientSupplier or consumer interceptors"
                : "";
        if (!hindrance.isEmpty()) {
            warn(thread, hindrance);
            return application.clients().consumer(thread, number);
        }
        var tasks = new StreamsGroupTasks(application, member);
        return application.clients().consumer(thread, number, (context, coordinator, held) -> new FallbackMember(
                new StreamsGroupMember(context, coordinator, held, tasks),
                () -> InnerClients.CLASSIC.member(context, coordinator, held), why -> warn(thread, why)));
    }

    private static void warn(String thread, String why) {
        LOG.warn("{} has group.protocol=streams, but falls back to the classic protocol: {}", thread, why);
    }

    /// Builds the join heartbeat with the topology, process id, endpoint and tags. Blocks to fetch metadata.
    StreamsGroupHeartbeatRequest introduction() {
        application.checkStateIsFound(application.topics().partitions().keySet());
        TopologyPlan plan = application.lastPlan();
        var repartitions = new TreeSet<String>();
        for (SubTopology each : plan.subTopologies()) repartitions.addAll(each.repartitionTopics().keySet());
        var tags = new TreeMap<String, String>();
        application.config().originalsWithPrefix(StreamsConfig.CLIENT_TAG_PREFIX).forEach(
                (tag, value) -> tags.put(tag, String.valueOf(value)));
        SnapshotExchange snapshots = application.snapshots();
        if (!snapshots.address().isEmpty()) {
            tags.putAll(new Announcement(Announcement.Mood.WORKING, Set.of(), Set.of(), snapshots.address(),
                    snapshots.fingerprint()).tags());
        }
        HostInfo host = HostInfo.buildFromEndpoint(application.endpoint());
        return StreamsGroupHeartbeatRequest.DEFAULT
                .withTopology(new StreamsGroupHeartbeatRequest.Topology(0,
                        plan.subTopologies().stream().map(each -> described(each, repartitions)).toList()))
                .withProcessId(application.directory().processId().toString())
                .withUserEndpoint(host == null
                        ? null : new StreamsGroupHeartbeatRequest.Endpoint(host.host(), host.port()))
                .withClientTags(pairs(tags));
    }

    /// @param repartitions the repartition topics of the whole topology
    private Subtopology described(SubTopology sub, Set<String> repartitions) {
        List<String> sources =
                sub.sourceTopics().stream().filter(each -> !repartitions.contains(each)).sorted().toList();
        List<String> between = sub.repartitionTopics().keySet().stream().sorted().toList();
        var changelogs = new TreeMap<String, TopicInfo>();
        for (SubTopology.ChangelogTopic each : sub.changelogs().values()) {
            // Source topics that serve as changelogs are listed too, because only tasks with changelogs get standbys.
            changelogs.put(each.name(), topic(TaskLayout.Made.changelog(each, 0, application.windowRetentionMs())));
        }
        return new Subtopology(Integer.toString(sub.id()), sources, List.of(), List.copyOf(changelogs.values()),
                sub.sinkTopics().stream().filter(repartitions::contains).sorted().toList(),
                between.stream().map(sub.repartitionTopics()::get).map(each -> topic(
                        new TaskLayout.Made(each.name(), each.partitions().orElse(0), each.settings(), Map.of())))
                        .toList(),
                sub.copartitions().stream()
                        .map(each -> new Copartition(indexes(each, sources), List.of(), indexes(each, between)))
                        .toList());
    }

    private TopicInfo topic(TaskLayout.Made made) {
        InternalTopicSetup setup = application.topics();
        return new TopicInfo(made.name(), made.partitions(), setup.replication(), pairs(setup.settings(made)));
    }

    private static List<KeyValue> pairs(Map<String, String> all) {
        return all.entrySet().stream().map(each -> new KeyValue(each.getKey(), each.getValue())).toList();
    }

    private static List<Short> indexes(Set<String> topics, List<String> all) {
        return topics.stream().filter(all::contains).map(each -> (short) all.indexOf(each)).sorted().toList();
    }

    boolean requestsShutdown() {
        return member.requestsShutdown();
    }

    Map<TaskId, Long> offsetSums() {
        return member.offsetSums();
    }

    /// Applies an assignment to the thread. Blocks.
    ///
    /// @param done runs when the thread owns exactly the assigned tasks
    /// @return false if the metadata does not contain the tasks' partitions yet
    boolean obey(Orders orders, HeldPartitions held, Runnable done) {
        if (orders.isToEnd()) {
            member.told(ThreadAssignment.nothing(ThreadSubscription.VERSION, ThreadAssignment.SHUT_DOWN), Map.of(),
                    null);
            held.take(List.of(), done);
            return true;
        }
        Map<String, Integer> known = application.topics().partitions();
        var counts = new TreeMap<String, Integer>();
        Map<TaskId, Set<TopicPartition>> active = inputs(orders.tasks().active(), known, counts);
        Map<TaskId, Set<TopicPartition>> standby = inputs(orders.tasks().copies(), known, counts);
        if (counts.containsValue(0) || active.containsValue(Set.of()) || standby.containsValue(Set.of())) return false;
        boolean isSame = last != null && !last.isToEnd() && last.round() == orders.round()
                && active.equals(member.active()) && standby.equals(member.assignment().standby());
        last = orders;
        member.told(new ThreadAssignment(ThreadSubscription.VERSION, ThreadSubscription.VERSION,
                List.copyOf(active.keySet()), standby, byHost(orders, EndpointPartitions::activePartitions),
                byHost(orders, EndpointPartitions::standbyPartitions), ThreadAssignment.NONE, ThreadAssignment.NEVER),
                active, new TopicWatch(application, counts));
        if (isSame) {
            // This thread's tasks are unchanged, so only update the metadata and skip the rebalance callbacks.
            application.learnHosts(member.assignment());
            application.learnCounts();
            done.run();
        } else {
            var partitions = new ArrayList<TopicPartition>();
            active.values().forEach(partitions::addAll);
            held.take(partitions, done);
        }
        return true;
    }

    /// @param counts receives the partition count of each of the tasks' input topics, or 0 for an unknown topic
    private Map<TaskId, Set<TopicPartition>> inputs(
            Set<TaskId> tasks, Map<String, Integer> known, Map<String, Integer> counts) {
        var inputs = new TreeMap<TaskId, Set<TopicPartition>>();
        for (TaskId task : tasks) {
            SubTopology sub = application.lastPlan().subTopologies().stream()
                    .filter(each -> each.id() == task.subtopology()).findFirst().orElseThrow(() ->
                            new TaskAssignmentException("The broker assigned task " + task
                                    + ", which is not in the topology"));
            for (String each : sub.sourceTopics()) counts.put(each, known.getOrDefault(each, 0));
            inputs.put(task, TaskLayout.inputs(sub, task.partition(), counts));
        }
        return inputs;
    }

    private static Map<HostInfo, Set<TopicPartition>> byHost(
            Orders orders, Function<EndpointPartitions, List<StreamsGroupHeartbeatResponse.TopicPartition>> role) {
        var all = new HashMap<HostInfo, Set<TopicPartition>>();
        for (EndpointPartitions row : orders.endpoints()) {
            Set<TopicPartition> there = all.computeIfAbsent(
                    new HostInfo(row.userEndpoint().host(), row.userEndpoint().port()), _ -> new TreeSet<>());
            for (var topic : role.apply(row)) {
                for (int each : topic.partitions()) there.add(new TopicPartition(topic.topic(), each));
            }
        }
        return all;
    }
}
