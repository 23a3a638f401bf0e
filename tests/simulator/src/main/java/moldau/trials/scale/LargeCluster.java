package moldau.trials.scale;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.base.Endpoint;
import moldau.base.LogDir;
import moldau.base.Loops;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.base.sim.Universe;
import moldau.broker.Node;
import moldau.broker.config.NodeSettings;
import moldau.broker.metadata.Directories;
import moldau.broker.metadata.Format;
import moldau.state.cluster.Bootstrap;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.Features;

/// Three controllers and many brokers, all with default settings, as nodes of a simulated universe.
final class LargeCluster {
    static final int CONTROLLERS = 3;
    static final int FIRST_BROKER = CONTROLLERS + 1;

    private static final String CLUSTER_ID = "TGFyZ2VDbHVzdGVyX2lkXw";
    private static final LogDir DATA = new LogDir("/data");
    private static final int CLIENT_PORT = 9092;

    private final Universe universe;
    private final int brokers;
    private final int loops;
    /// Those that run, by their ids.
    private final Map<Integer, Node> nodes = new TreeMap<>();

    /// @param loops the event loops of each node
    LargeCluster(Universe universe, int brokers, int loops) {
        if (loops < 1 || loops > Loops.COUNT_MAX) {
            throw new IllegalArgumentException("a node has 1 to " + Loops.COUNT_MAX + " event loops");
        }
        this.universe = universe;
        this.brokers = brokers;
        this.loops = loops;
    }

    List<Integer> brokerIds() {
        return IntStream.range(FIRST_BROKER, FIRST_BROKER + brokers).boxed().toList();
    }

    SimHost host(int id) {
        return universe.host("n" + id);
    }

    Endpoint address(int broker) {
        return new Endpoint(host(broker).name(), CLIENT_PORT);
    }

    void start(int id) {
        SimWorld world = host(id).boot(loops);
        var directories = new Directories(world, List.of(DATA), DATA);
        if (directories.isUnformatted()) {
            new Format(world, new Format.Wish(CLUSTER_ID, id, false, Format.Quorum.None.ELSEWHERE,
                    Bootstrap.atFormat(Features.METADATA_LATEST), true)).run(directories);
        }
        Node node = Node.launch(world, settings(id), "");
        node.broken().thenAccept(why -> universe.after(0, () -> {
            throw new IllegalStateException("node " + id + " has given up", why);
        }));
        nodes.put(id, node);
    }

    private NodeSettings settings(int id) {
        boolean isBroker = id >= FIRST_BROKER;
        var read = NodeSettings.read(Map.of(
                "node.id", "" + id,
                "process.roles", isBroker ? "broker" : "controller",
                "listeners", isBroker ? "PLAINTEXT://" + address(id) : "CONTROLLER://" + host(id).name() + ":9093",
                "controller.listener.names", "CONTROLLER",
                "controller.quorum.voters", "1@n1:9093,2@n2:9093,3@n3:9093",
                "moldau.durability", "replicated",
                "log.dirs", DATA.path()));
        return switch (read) {
            case NodeSettings.Read.Good good -> good.node();
            case NodeSettings.Read.Bad bad -> throw new IllegalArgumentException(bad.message());
        };
    }

    void kill(int id) {
        host(id).kill();
        nodes.remove(id);
    }

    /// Asks it to stop in good order; [#runs] says when it has.
    void stop(int id) {
        Node node = nodes.get(id);
        node.retire(() -> universe.after(0, () -> {
            node.letGo();
            kill(id);
        }));
    }

    boolean runs(int id) {
        return nodes.containsKey(id);
    }

    boolean allServe() {
        return nodes.values().stream().allMatch(each -> each.ready().isDone());
    }

    /// @return 0 while there is none
    int activeController() {
        return IntStream.rangeClosed(1, CONTROLLERS)
                .filter(id -> runs(id) && nodes.get(id).leadsQuorumIn() >= 0).findFirst().orElse(0);
    }

    /// The active controller's metadata.
    ClusterImage image() {
        return nodes.get(activeController()).image();
    }

    /// Whether the active controller's metadata is so, and every broker that runs shows its clients that or newer.
    boolean allKnow(Predicate<ClusterImage> fact) {
        Node active = nodes.get(activeController());
        return active != null && runningBrokers().allMatch(each -> each.appliedEnd() >= active.imageEnd() - 1)
                && fact.test(active.image()) && runningBrokers().allMatch(each -> fact.test(each.image()));
    }

    private Stream<Node> runningBrokers() {
        return nodes.entrySet().stream().filter(each -> each.getKey() >= FIRST_BROKER).map(Map.Entry::getValue);
    }
}
