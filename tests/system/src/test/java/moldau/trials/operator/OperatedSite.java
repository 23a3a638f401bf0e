package moldau.trials.operator;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import moldau.base.Endpoint;
import moldau.base.LogDir;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.base.sim.Universe;
import moldau.broker.Node;
import moldau.broker.config.NodeSettings;
import moldau.broker.coordinator.CoordinatorTopics;
import moldau.broker.metadata.Directories;
import moldau.broker.metadata.Format;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.trials.past.ClusterPast;
import moldau.trials.past.TopicPast;
import moldau.wire.Uuid;

/// One simulated cluster with ACLs and undelete, and its model. Its first broker is also the controller.
///
/// Anonymous clients are super users. On a second port, `admin` is one too, and `limited` has what ACLs give it.
final class OperatedSite {
    static final int OPEN_PORT = 9092;
    static final int LOGIN_PORT = 9094;

    /// The partitions of each internal topic.
    private static final int COORDINATORS = 2;
    private static final LogDir DIR = new LogDir("/data");
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final long START_NANOS = 30_000_000_000L;

    final String name;
    final SiteModel model = new SiteModel();
    /// For the applications and for the checks. Commands open their own.
    final ClusterAdmin admin;

    private final Universe universe;
    private final int brokers;
    private final Map<String, String> overrides;
    private final List<Node> nodes;
    /// Null if the cluster began empty.
    private final ClusterPast past;

    interface Inheritance {
        void addTo(ClusterPast past, int replicas);
    }

    OperatedSite(Universe universe, String name, int brokers) {
        this(universe, name, brokers, Map.of());
    }

    /// @param overrides settings of all its nodes
    OperatedSite(Universe universe, String name, int brokers, Map<String, String> overrides) {
        this(universe, name, brokers, overrides, null);
    }

    /// @param ageing adds the topics that the cluster has had for years; null for a new cluster
    OperatedSite(Universe universe, String name, int brokers, Map<String, String> overrides, Inheritance ageing) {
        this.overrides = overrides;
        this.universe = universe;
        this.name = name;
        this.brokers = brokers;
        this.past = ageing == null ? null : age(ageing);
        this.nodes = IntStream.rangeClosed(1, brokers).mapToObj(this::launch).toList();
        assertTrue(universe.runUntil(() -> nodes.stream().allMatch(each -> each.ready().isDone()), START_NANOS),
                name + " does not start");
        nodes.forEach(each -> each.ready().join());
        this.admin = ClusterAdmin.open(
                universe.host(name + "-clients").bootStepped(), Map.of("bootstrap.servers", at(OPEN_PORT)));
    }

    private ClusterPast age(Inheritance topics) {
        Map<Integer, Endpoint> all = IntStream.rangeClosed(1, brokers).boxed()
                .collect(Collectors.toMap(id -> id, id -> new Endpoint(name + id, OPEN_PORT)));
        var old = new ClusterPast(universe.seed(), hosts().getFirst().clock().wallMs(), all, 1);
        topics.addTo(old, brokers);
        return old;
    }

    /// The topics that it had before the run began.
    List<TopicPast> inherited() {
        return past == null ? List.of() : past.topics();
    }

    static Map<String, String> login(String user) {
        return new TreeMap<>(Map.of("security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN",
                "sasl.jaas.config", PLAIN + "username=\"" + user + "\" password=\"secret\";"));
    }

    String at(int port) {
        return hosts().stream().map(each -> each.name() + ":" + port).collect(Collectors.joining(","));
    }

    List<SimHost> hosts() {
        return IntStream.rangeClosed(1, brokers).mapToObj(id -> universe.host(name + id)).toList();
    }

    Endpoint leader(String topic, int partition) {
        return new Endpoint(name + nodes.getFirst().image().topic(topic).partition(partition).leader(), OPEN_PORT);
    }

    boolean has(String topic) {
        return nodes.getFirst().image().topic(topic) != null;
    }

    /// @param key a group or a transactional id
    Endpoint coordinator(String topic, String key) {
        return leader(topic, CoordinatorTopics.partitionOf(key, COORDINATORS));
    }

    private Node launch(int id) {
        SimHost host = universe.host(name + id);
        var launched = new Node[1];
        universe.after(0, () -> {
            SimWorld world = host.boot(1);
            String clusterId = new Uuid(name.hashCode(), 1).toString();
            if (past != null) past.writeTo(world, List.of(DIR), clusterId, id, id == 1, Format.Quorum.None.FIXED);
            new Format(world, new Format.Wish(clusterId, id, false, Format.Quorum.None.ELSEWHERE, List.of(), true))
                    .run(new Directories(world, List.of(DIR), DIR));
            launched[0] = Node.launch(world, settings(id), "");
        });
        universe.runUntil(() -> launched[0] != null, START_NANOS);
        return launched[0];
    }

    private NodeSettings settings(int id) {
        var all = new TreeMap<String, String>();
        all.put("node.id", "" + id);
        all.put("process.roles", id == 1 ? "broker,controller" : "broker");
        all.put("listeners", "PLAINTEXT://" + name + id + ":" + OPEN_PORT + ",LOGIN://" + name + id + ":" + LOGIN_PORT
                + (id == 1 ? ",CONTROLLER://" + name + "1:9093" : ""));
        all.put("controller.listener.names", "CONTROLLER");
        all.put("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,LOGIN:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT");
        all.put("controller.quorum.voters", "1@" + name + "1:9093");
        all.put("sasl.enabled.mechanisms", "PLAIN");
        all.put("listener.name.login.plain.sasl.jaas.config", PLAIN + "user_admin=\"secret\" user_limited=\"secret\";");
        all.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        all.put("super.users", "User:ANONYMOUS;User:admin");
        all.put("log.dirs", DIR.path());
        all.put("auto.create.topics.enable", "false");
        all.put("moldau.topic.undelete.hours", "24");
        all.put("default.replication.factor", "" + brokers);
        all.put("offsets.topic.replication.factor", "" + brokers);
        all.put("offsets.topic.num.partitions", "" + COORDINATORS);
        for (String each : List.of("transaction.state.log", "share.coordinator.state.topic")) {
            all.putAll(Map.of(each + ".replication.factor", "" + brokers, each + ".min.isr", "1",
                    each + ".num.partitions", "" + COORDINATORS));
        }
        all.putAll(Map.of("log.cleaner.backoff.ms", "500", "log.initial.task.delay.ms", "500",
                "log.cleaner.dedupe.buffer.size", "2097152"));
        all.putAll(overrides);
        return switch (NodeSettings.read(all)) {
            case NodeSettings.Read.Good good -> good.node();
            case NodeSettings.Read.Bad bad -> throw new IllegalArgumentException(bad.message());
        };
    }

    @Override
    public String toString() {
        return name;
    }
}
