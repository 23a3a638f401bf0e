package moldau.cli.kafka;

import java.io.PrintStream;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import moldau.cli.options.Arguments;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;
import moldau.wire.inventory.TopicState;
import moldau.wire.message.DescribeConfigsResponse.Config;
import moldau.wire.message.DescribeTopicPartitionsResponse.Partition;
import moldau.wire.message.DescribeTopicPartitionsResponse.Topic;
import moldau.wire.message.ListPartitionReassignmentsResponse;

/// Prints the lines of `kafka-topics.sh --describe`.
final class TopicDescriptions {
    private static final String UNDER_REPLICATED = "--under-replicated-partitions";
    private static final String UNAVAILABLE = "--unavailable-partitions";
    private static final String UNDER_MIN_ISR = "--under-min-isr-partitions";
    private static final String AT_MIN_ISR = "--at-min-isr-partitions";
    private static final String WITH_OVERRIDES = "--topics-with-overrides";
    /// The options that select what is described.
    static final List<String> FILTERS =
            List.of(UNDER_REPLICATED, UNAVAILABLE, UNDER_MIN_ISR, AT_MIN_ISR, WITH_OVERRIDES);
    private static final byte DEFAULT_CONFIG = 5;

    private final PrintStream out;
    private final String filter;
    private final Map<TopicPartition, ListPartitionReassignmentsResponse.Partition> moves;

    private TopicDescriptions(PrintStream out, String filter,
            Map<TopicPartition, ListPartitionReassignmentsResponse.Partition> moves) {
        this.out = out;
        this.filter = filter;
        this.moves = moves;
    }

    static void print(Terminal terminal, Arguments given, ClusterAdmin admin, List<String> names) {
        if (names.isEmpty()) return;
        String filter = FILTERS.stream().filter(given::has).findFirst().orElse("");
        Map<String, List<Config>> configs = admin.configs().ofEach(AdminConfigs.TOPIC, names, null);
        List<Topic> topics = admin.topics().describe(names);
        var descriptions = new TopicDescriptions(terminal.out(), filter, moves(terminal.err(), admin, topics));
        for (Topic each : topics) {
            // Settings that were refused must not pass for the defaults. Asking for one topic throws the refusal.
            if (List.of(UNDER_MIN_ISR, AT_MIN_ISR, WITH_OVERRIDES).contains(filter)) {
                configs.computeIfAbsent(each.name(), name -> admin.configs().of(AdminConfigs.TOPIC, name, null));
            }
            descriptions.print(each, configs.getOrDefault(each.name(), List.of()));
        }
    }

    /// Only the controller knows the reassignments, and it may be the node that is down. A reassignment ends when all
    /// replicas are in sync, so healthy topics need no answer from it.
    private static Map<TopicPartition, ListPartitionReassignmentsResponse.Partition> moves(PrintStream err,
            ClusterAdmin admin, List<Topic> topics) {
        if (topics.stream().flatMap(each -> each.partitions().stream())
                .allMatch(each -> each.isrNodes().size() == each.replicaNodes().size())) {
            return Map.of();
        }
        try {
            return admin.replicas().moving();
        } catch (Refused | Unreachable e) {
            // Kafka's tool is silent if the user may not list reassignments, or if the broker is too old to.
            boolean isExpected = e instanceof Refused refused && (refused.code() == Errors.UNSUPPORTED_VERSION
                    || refused.code() == Errors.CLUSTER_AUTHORIZATION_FAILED);
            if (!isExpected) {
                err.println("The reassignments are unknown, so a replica that is being added counts as out of sync: "
                        + e.getMessage());
            }
            return Map.of();
        }
    }

    private void print(Topic topic, List<Config> configs) {
        // Kafka's tool prints them in the order of a hash map, and whoever compares lines gets the same.
        var byName = new HashMap<String, Config>();
        for (Config each : TopicState.setApart(configs)) byName.put(each.name(), each);
        String own = byName.values().stream().filter(each -> each.configSource() != DEFAULT_CONFIG)
                .map(each -> each.name() + "=" + each.value()).collect(Collectors.joining(","));
        List<Partition> sorted =
                topic.partitions().stream().sorted(Comparator.comparingInt(Partition::partitionIndex)).toList();
        if (filter.isEmpty() || filter.equals(WITH_OVERRIDES) && !own.isEmpty()) {
            String id = topic.topicId().isZero() ? "" : "\tTopicId: " + topic.topicId();
            out.println("Topic: " + topic.name() + id + "\tPartitionCount: " + sorted.size() + "\tReplicationFactor: "
                    + (sorted.isEmpty() ? 0 : replicationFactor(topic, sorted.getFirst())) + "\tConfigs: " + own);
        }
        Config minIsr = byName.get("min.insync.replicas");
        for (Partition each : sorted) {
            if (isWanted(topic, each, minIsr == null ? 1 : Integer.parseInt(minIsr.value()))) print(topic, each);
        }
    }

    private void print(Topic topic, Partition one) {
        var move = moves.get(new TopicPartition(topic.name(), one.partitionIndex()));
        out.println("\tTopic: " + topic.name() + "\tPartition: " + one.partitionIndex()
                + "\tLeader: " + (one.leaderId() < 0 ? "none" : one.leaderId())
                + "\tReplicas: " + ids(one.replicaNodes()) + "\tIsr: " + ids(one.isrNodes())
                + (move == null ? "" : "\tAdding Replicas: " + ids(move.addingReplicas())
                        + "\tRemoving Replicas: " + ids(move.removingReplicas()))
                + "\tElr: " + ids(one.eligibleLeaderReplicas()) + "\tLastKnownElr: " + ids(one.lastKnownElr()));
    }

    private boolean isWanted(Topic topic, Partition one, int minIsr) {
        int inSync = one.isrNodes().size();
        return switch (filter) {
            case UNDER_REPLICATED -> inSync < replicationFactor(topic, one);
            case UNAVAILABLE -> one.leaderId() < 0;
            case UNDER_MIN_ISR -> one.leaderId() < 0 || inSync < minIsr;
            case AT_MIN_ISR -> inSync == minIsr;
            case WITH_OVERRIDES -> false;
            default -> true;
        };
    }

    /// Replicas that a reassignment is adding do not count (KIP-352).
    private int replicationFactor(Topic topic, Partition one) {
        var move = moves.get(new TopicPartition(topic.name(), one.partitionIndex()));
        return (int) one.replicaNodes().stream()
                .filter(each -> move == null || !move.addingReplicas().contains(each)).count();
    }

    private static String ids(List<Integer> ids) {
        return ids == null ? "" : ids.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
