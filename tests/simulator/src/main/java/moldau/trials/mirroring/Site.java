package moldau.trials.mirroring;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import moldau.base.Endpoint;
import moldau.base.LogDir;
import moldau.base.sim.Chance;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.base.sim.Universe;
import moldau.broker.Node;
import moldau.broker.config.NodeSettings;
import moldau.broker.metadata.Directories;
import moldau.broker.metadata.Format;
import moldau.client.TopicPartition;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.PartitionImage;
import moldau.state.cluster.TopicImage;
import moldau.trials.past.ClusterPast;
import moldau.trials.past.CoordinatorPast;
import moldau.trials.simulation.SharedConnections;
import moldau.wire.Uuid;
import moldau.wire.mirror.MirrorDefinition;

/// One of the two clusters: up to three brokers, of which the first is also the controller.
final class Site {
    private static final LogDir DIR = new LogDir("/data");
    private static final int PORT = 9092;
    private static final long RESTART_NANOS = 1_000_000_000L;

    final String name;
    final int brokers;
    /// Whether acknowledged records are on the disks, so that machines may lose power.
    final boolean flushes;

    private final Universe universe;
    private final Node[] nodes;
    private final int loops;
    private final Map<String, String> ownSettings = new TreeMap<>();
    private ClusterImage image = ClusterImage.EMPTY;
    private long imageEnd = -1;
    /// Null if the cluster begins empty.
    private ClusterPast past;

    Site(Universe universe, String name) {
        this(universe, name, new Chance(universe.seed(), name, 0));
    }

    private Site(Universe universe, String name, Chance chance) {
        this(universe, name, 1 + chance.below(3), chance.below(2) == 0, 1 + chance.below(2));
    }

    Site(Universe universe, String name, int brokers, boolean flushes, int loops) {
        this.universe = universe;
        this.name = name;
        this.brokers = brokers;
        this.flushes = flushes;
        this.loops = loops;
        this.nodes = new Node[brokers + 1];
    }

    SimHost host(int id) {
        return universe.host(name + id);
    }

    Endpoint endpoint(int id) {
        return new Endpoint(name + id, PORT);
    }

    String bootstrap() {
        return IntStream.rangeClosed(1, brokers).mapToObj(id -> endpoint(id).toString())
                .collect(Collectors.joining(","));
    }

    boolean isUp(int id) {
        return host(id).life() != null && host(id).life().isAlive();
    }

    /// Lets the cluster begin old. The caller adds its topics before any node starts.
    ClusterPast age() {
        Map<Integer, Endpoint> all = IntStream.rangeClosed(1, brokers).boxed()
                .collect(Collectors.toMap(id -> id, this::endpoint));
        past = new ClusterPast(
                universe.seed() + name.hashCode(), host(1).clock().wallMs(), all, Math.max(1, brokers - 1));
        CoordinatorPast.addTo(past, file(1), brokers, List.of(name + "-transactor"));
        return past;
    }

    /// Counts from each node's next start.
    void set(String key, String value) {
        ownSettings.put(key, value);
    }

    void start(int id) {
        if (isUp(id)) return;
        SimWorld world = host(id).boot(SharedConnections.arrange(universe.seed(), host(id), loops));
        var directories = new Directories(world, List.of(DIR), DIR);
        String clusterId = new Uuid(name.hashCode(), 1).toString();
        if (directories.isUnformatted() && past != null) {
            past.writeTo(world, List.of(DIR), clusterId, id, id == 1, Format.Quorum.None.FIXED);
        } else if (directories.isUnformatted()) {
            new Format(world, new Format.Wish(clusterId, id, false,
                    Format.Quorum.None.ELSEWHERE, List.of(), true)).run(directories);
        }
        nodes[id] = Node.launch(world, settings(id), "");
        Runnable restart = () -> universe.after(RESTART_NANOS, () -> {
            if (host(id).life() != world || !world.isAlive()) return;
            host(id).kill();
            start(id);
        });
        nodes[id].broken().thenRun(restart);
        nodes[id].ready().whenComplete((_, refused) -> {
            if (refused != null) restart.run();
        });
    }

    private Map<String, String> file(int id) {
        var all = new TreeMap<String, String>();
        all.put("node.id", "" + id);
        all.put("process.roles", id == 1 ? "broker,controller" : "broker");
        all.put("listeners", "PLAINTEXT://" + endpoint(id) + (id == 1 ? ",CONTROLLER://" + name + "1:9093" : ""));
        all.put("controller.listener.names", "CONTROLLER");
        all.put("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT");
        all.put("controller.quorum.voters", "1@" + name + "1:9093");
        all.put("log.dirs", DIR.path());
        all.put("moldau.durability", flushes ? "fsync" : "replicated");
        all.put("auto.create.topics.enable", "false");
        for (String each : List.of("default", "offsets.topic", "transaction.state.log")) {
            all.put(each + ".replication.factor", "" + brokers);
        }
        all.put("min.insync.replicas", "" + Math.max(1, brokers - 1));
        all.put("transaction.state.log.min.isr", "" + Math.max(1, brokers - 1));
        all.put("offsets.topic.num.partitions", "2");
        all.put("transaction.state.log.num.partitions", "1");
        all.put("transaction.abort.timed.out.transaction.cleanup.interval.ms", "1000");
        all.put("broker.heartbeat.interval.ms", "500");
        all.put("broker.session.timeout.ms", "2000");
        all.put("replica.lag.time.max.ms", "3000");
        all.put("log.initial.task.delay.ms", "500");
        all.put("log.retention.check.interval.ms", "2000");
        all.put("log.cleaner.backoff.ms", "1000");
        all.putAll(ownSettings);
        return all;
    }

    private NodeSettings settings(int id) {
        return switch (NodeSettings.read(file(id))) {
            case NodeSettings.Read.Good good -> good.node();
            case NodeSettings.Read.Bad bad -> throw new IllegalArgumentException(bad.message());
        };
    }

    /// Returns the newest metadata that any node has had.
    ClusterImage image() {
        for (int id = 1; id <= brokers; id++) {
            if (!isUp(id) || nodes[id].image() == null || nodes[id].imageEnd() <= imageEnd) continue;
            image = nodes[id].image();
            imageEnd = nodes[id].imageEnd();
        }
        return image;
    }

    /// @return null if the partition has no leader
    Endpoint leader(TopicPartition partition) {
        TopicImage topic = image().topic(partition.topic());
        PartitionImage found = topic == null ? null : topic.partition(partition.partition());
        return found == null || !found.hasLeader() ? null : endpoint(found.leader());
    }

    int leaderEpoch(TopicPartition partition) {
        return image().topic(partition.topic()).partition(partition.partition()).leaderEpoch();
    }

    /// @return null if there is none
    MirrorDefinition mirror() {
        return MirrorDefinition.all(image().config(ConfigResource.ALL_BROKERS).toMap()).get(SiteAdmin.MIRROR);
    }

    @Override
    public String toString() {
        return name;
    }
}
