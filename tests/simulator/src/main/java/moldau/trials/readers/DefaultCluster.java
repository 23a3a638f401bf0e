package moldau.trials.readers;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import moldau.base.Endpoint;
import moldau.base.LogDir;
import moldau.base.sim.SimDisk;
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
import moldau.state.cluster.PartitionImage;
import moldau.wire.Uuid;

/// Three combined nodes with default settings, except that checks come sooner, internal topics are small, and only the
/// operator creates topics.
final class DefaultCluster {
    static final int NODES = 3;
    static final int CHECK_MS = 5_000;

    private static final LogDir DIR = new LogDir("/data");
    private static final int PORT = 9092;

    private final Universe universe;
    private final int loops;
    private final Map<String, String> more;
    /// Those that run, by their ids.
    private final Map<Integer, Node> nodes = new TreeMap<>();

    /// @param more further settings of all nodes
    DefaultCluster(Universe universe, int loops, Map<String, String> more) {
        this.universe = universe;
        this.loops = loops;
        this.more = more;
        for (int id = 1; id <= NODES; id++) start(id);
    }

    void start(int id) {
        SimWorld world = host(id).boot(loops);
        var directories = new Directories(world, List.of(DIR), DIR);
        if (directories.isUnformatted()) {
            new Format(world, new Format.Wish(new Uuid(2, 2).toString(), id, true, Format.Quorum.None.FIXED,
                    Bootstrap.atFormat(Features.METADATA_LATEST), true)).run(directories);
        }
        Node node = Node.launch(world, settings(id), "");
        node.broken().thenAccept(why -> universe.after(0, () -> {
            throw new IllegalStateException("node " + id + " has given up", why);
        }));
        nodes.put(id, node);
    }

    private NodeSettings settings(int id) {
        var all = new TreeMap<>(more);
        all.put("node.id", "" + id);
        all.put("process.roles", "broker,controller");
        all.put("listeners", "PLAINTEXT://" + endpoint(id) + ",CONTROLLER://" + host(id) + ":9093");
        all.put("controller.listener.names", "CONTROLLER");
        all.put("controller.quorum.voters", IntStream.rangeClosed(1, NODES)
                .mapToObj(each -> each + "@" + host(each) + ":9093").collect(Collectors.joining(",")));
        all.put("log.dirs", DIR.path());
        all.put("auto.create.topics.enable", "false");
        all.put("offsets.topic.num.partitions", "3");
        all.put("share.coordinator.state.topic.num.partitions", "2");
        all.put("log.initial.task.delay.ms", "1000");
        all.put("log.retention.check.interval.ms", "" + CHECK_MS);
        all.put("offsets.retention.check.interval.ms", "" + CHECK_MS);
        return ((NodeSettings.Read.Good) NodeSettings.read(all)).node();
    }

    void crash(int id, boolean losesPower) {
        if (losesPower) host(id).cutPower();
        else host(id).kill();
        nodes.remove(id);
    }

    /// Shrinks every disk, so that its files take this share of it.
    void fillDisks(int percent) {
        for (int id = 1; id <= NODES; id++) {
            SimDisk disk = host(id).disk(DIR);
            disk.ills().sizeBytes(disk.usedBytes() * 100 / percent);
        }
    }

    SimHost host(int id) {
        return universe.host("node" + id);
    }

    private Endpoint endpoint(int id) {
        return new Endpoint(host(id).name(), PORT);
    }

    String bootstrap() {
        return IntStream.rangeClosed(1, NODES).mapToObj(id -> "" + endpoint(id)).collect(Collectors.joining(","));
    }

    /// Returns the newest metadata that any running node has.
    ClusterImage image() {
        return nodes.values().stream().max(Comparator.comparingLong(Node::imageEnd)).orElseThrow().image();
    }

    Endpoint anyBroker() {
        return endpoint(nodes.keySet().iterator().next());
    }

    Endpoint leader(Uuid topicId, int index) {
        PartitionImage partition = image().partition(topicId, index);
        // The only node that had heard of a new partition may have crashed.
        if (partition == null) return anyBroker();
        return endpoint(partition.hasLeader() ? partition.leader() : partition.preferredLeader());
    }

    /// Whether all nodes serve, and all replicas are in sync.
    boolean isWhole() {
        if (nodes.size() < NODES || !nodes.values().stream().allMatch(each -> each.ready().isDone())) return false;
        for (var entry : image().topics()) {
            for (int i = 0; i < entry.getValue().partitionCount(); i++) {
                PartitionImage partition = entry.getValue().partition(i);
                if (partition.isr().size() < partition.replicas().size()) return false;
            }
        }
        return true;
    }
}
