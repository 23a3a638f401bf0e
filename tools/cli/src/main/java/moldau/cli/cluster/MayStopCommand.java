package moldau.cli.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import moldau.base.Endpoint;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.broker.remote.LinkTimes;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.net.Wait;
import moldau.status.StopCheck;
import moldau.wire.Errors;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.DescribeQuorumResponse;
import moldau.wire.message.MetadataResponse;

/// `moldau cluster may-stop NODE`: whether a node may stop now. It uses only Kafka's protocol, so the node may also run
/// Apache Kafka.
final class MayStopCommand {
    private static final String MIN_ISR = "min.insync.replicas";
    private static final long PAUSE_MS = 500;
    /// DescribeQuorum gets no response without a controller majority. This timeout makes that a quick "may not stop".
    private static final String REQUEST_MS_MAX = "10000";

    private final ClusterAdmin admin;
    private final int node;

    private record Verdict(List<String> obstacles, List<String> warnings) {}

    private MayStopCommand(ClusterAdmin admin, int node) {
        this.admin = admin;
        this.node = node;
    }

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau cluster may-stop NODE [--wait 10m]")
                .value("--wait", "duration", "wait up to this long until the node may stop, such as 30s or 10m"),
                words);
        if (given == null) return Exit.OK;
        String word = given.onlyWord("the id of a node");
        if (!word.matches("\\d{1,9}")) throw given.grammar().misused("'" + word + "' is not a node id");
        long waitMs = given.has("--wait") ? given.durationMs("--wait") : 0;
        return Session.run(terminal, given, null, cluster -> {
            cluster.prefer("request.timeout.ms", REQUEST_MS_MAX);
            cluster.prefer("default.api.timeout.ms", REQUEST_MS_MAX);
            Verdict verdict = new MayStopCommand(cluster.admin(), Integer.parseInt(word)).await(terminal, waitMs);
            terminal.out().println("node " + word + (verdict.obstacles.isEmpty() ? " may stop" : " may not stop"));
            for (String each : verdict.obstacles) terminal.out().println("  " + each);
            for (String each : verdict.warnings) terminal.out().println("  warning: " + each);
            return verdict.obstacles.isEmpty() ? Exit.OK : Exit.FAILED;
        });
    }

    private Verdict await(Terminal terminal, long waitMs) {
        Wait wait = admin.waiting().upTo(waitMs).every(PAUSE_MS);
        Verdict verdict = verdict();
        if (waitMs > 0) verdict.obstacles.forEach(each -> terminal.err().println("% waiting: " + each));
        while (!verdict.obstacles.isEmpty() && wait.again()) verdict = verdict();
        return verdict;
    }

    private Verdict verdict() {
        var registered = admin.nodes().registeredBrokers().brokers().stream().filter(each -> each.brokerId() == node)
                .findFirst();
        try {
            DescribeQuorumResponse.Partition quorum = admin.quorum().describe().partition();
            boolean isVoter = quorum.currentVoters().stream().anyMatch(each -> each.replicaId() == node);
            boolean isObserver = quorum.observers().stream().anyMatch(each -> each.replicaId() == node);
            if (registered.isEmpty() && !isVoter && !isObserver) {
                throw Failure.of(Exit.NOT_FOUND, "M-2019 NO_SUCH_NODE", "node " + node + " is not in the cluster")
                        .hint("list the nodes", "moldau cluster status");
            }
            var check = new StopCheck(node);
            check.quorum(quorum, StopCheck.CAUGHT_UP_MS);
            List<String> unknown = registered.isEmpty() ? List.of() : partitions(check, !registered.get().isFenced());
            var warnings = new ArrayList<>(check.warnings());
            if (check.obstacles().isEmpty()) warnings.addAll(contacts(check));
            var obstacles = new ArrayList<>(check.obstacles());
            obstacles.addAll(unknown);
            return new Verdict(obstacles, warnings);
        } catch (Refused | Unreachable e) {
            if (e instanceof Refused refused && !Errors.retriable(refused.code())) throw e;
            return new Verdict(List.of("the cluster's state is unknown: " + e.getMessage()), List.of());
        }
    }

    /// Adds what the remaining brokers say about reaching each other, and returns a message for each that says nothing.
    /// That is no obstacle, because this command may run where not all brokers can be reached.
    private List<String> contacts(StopCheck check) {
        SortedMap<Integer, Endpoint> asked = admin.nodes().addresses();
        List<Integer> others = asked.keySet().stream().filter(each -> each != node).toList();
        if (others.isEmpty()) return List.of();
        // No broker knows of its own move, so the node itself is asked if only one would remain.
        asked.remove(others.size() == 1 ? others.getFirst() : node);
        var request = admin.observations().contacts(others).within(LinkTimes.SURVEY_MS);
        var answers = new TreeMap<Integer, CompletableFuture<DescribeClusterResponse>>();
        asked.forEach((id, at) -> answers.put(id, request.sendTo(at)));
        var silent = new ArrayList<String>();
        answers.forEach((id, answer) -> {
            try {
                var found = admin.await(answer);
                if (id != node) check.contacts(id, found.unreachedBrokers());
                check.moved(found.movedBrokers());
            } catch (Refused | Unreachable _) {
                silent.add(StopCheck.unknownContacts(id));
            }
        });
        return silent;
    }

    /// Adds the node's partitions to the check, and returns a message if some topics could not be checked.
    private List<String> partitions(StopCheck check, boolean isRunning) {
        List<MetadataResponse.Topic> visible = admin.topics().list();
        List<MetadataResponse.Topic> held = visible.stream()
                .filter(topic -> topic.partitions().stream().anyMatch(each -> each.replicaNodes().contains(node)))
                .toList();
        Map<String, List<DescribeConfigsResponse.Config>> configs = held.isEmpty() ? Map.of()
                : admin.configs().ofEach(AdminConfigs.TOPIC, held.stream().map(MetadataResponse.Topic::name).toList(),
                        List.of(MIN_ISR));
        var moving = admin.replicas().moving();
        int unreadable = isRunning ? hiddenTopics(visible) : 0;
        for (MetadataResponse.Topic topic : held) {
            List<DescribeConfigsResponse.Config> minIsr = configs.getOrDefault(topic.name(), List.of());
            if (minIsr.isEmpty()) {
                unreadable++;
                continue;
            }
            for (var each : topic.partitions()) {
                var replicas = new ArrayList<>(each.replicaNodes());
                var move = moving.get(new TopicPartition(topic.name(), each.partitionIndex()));
                if (move != null) {
                    replicas.removeAll(move.addingReplicas());
                    check.reassignment(topic.name(), each.partitionIndex(), move.addingReplicas(), each.isrNodes());
                }
                check.partition(topic.name(), each.partitionIndex(), replicas, each.isrNodes(),
                        Integer.parseInt(minIsr.getFirst().value()));
            }
        }
        return unreadable == 0 ? List.of() : List.of(unreadable + " of the node's topics could not be checked: this"
                + " command needs the permissions Describe and DescribeConfigs on all topics");
    }

    /// Metadata silently leaves out the topics that ACLs hide from the caller, but the log directories list them.
    private int hiddenTopics(List<MetadataResponse.Topic> visible) {
        Set<String> names = visible.stream().map(MetadataResponse.Topic::name).collect(Collectors.toSet());
        return (int) admin.logDirs().describe(node).stream().flatMap(each -> each.topics().stream())
                .filter(each -> !each.partitions().isEmpty()).map(each -> each.name())
                .filter(each -> !names.contains(each)).distinct().count();
    }
}
