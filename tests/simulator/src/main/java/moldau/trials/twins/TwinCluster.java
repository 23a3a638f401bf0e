package moldau.trials.twins;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import moldau.base.Endpoint;
import moldau.base.LogDir;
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
import moldau.wire.message.BrokerHeartbeatResponse.Failover;

/// The nodes of one run. They have Kafka's default timeouts, and none of them ever crashes.
final class TwinCluster {
    private static final LogDir DIR = new LogDir("/data");
    private static final int PORT = 9092;

    private final Universe universe;
    private final TwinStory story;
    private final boolean isFast;
    private final List<Node> nodes = new ArrayList<>();

    TwinCluster(Universe universe, TwinStory story, boolean isFast) {
        this.universe = universe;
        this.story = story;
        this.isFast = isFast;
        for (int id = 1; id <= story.brokers(); id++) {
            SimWorld world = host(id).boot(story.loops());
            new Format(world, new Format.Wish(new Uuid(2, 1).toString(), id, id <= story.voters(),
                    Format.Quorum.None.FIXED, Bootstrap.atFormat(Features.METADATA_LATEST), true))
                    .run(new Directories(world, List.of(DIR), DIR));
            nodes.add(Node.launch(world, settings(id), ""));
        }
    }

    /// Begins a controlled shutdown, and ends the process after it.
    CompletableFuture<Void> stop(int id) {
        var stopped = new CompletableFuture<Void>();
        Node node = nodes.get(id - 1);
        node.retire(() -> universe.after(0, () -> {
            node.letGo();
            host(id).kill();
            stopped.complete(null);
        }));
        return stopped;
    }

    void start(int id) {
        nodes.set(id - 1, Node.launch(host(id).boot(story.loops()), settings(id), ""));
    }

    private NodeSettings settings(int id) {
        boolean votes = id <= story.voters();
        var all = new TreeMap<String, String>();
        all.put("node.id", "" + id);
        all.put("process.roles", votes ? "broker,controller" : "broker");
        all.put("listeners", "PLAINTEXT://" + endpoint(id) + (votes ? ",CONTROLLER://" + host(id) + ":9093" : ""));
        all.put("controller.listener.names", "CONTROLLER");
        all.put("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT");
        all.put("controller.quorum.voters", IntStream.rangeClosed(1, story.voters())
                .mapToObj(each -> each + "@" + host(each) + ":9093").collect(Collectors.joining(",")));
        all.put("log.dirs", DIR.path());
        all.put("moldau.durability", story.flushes() ? "fsync" : "replicated");
        all.put("min.insync.replicas", "" + story.minIsr());
        all.put("offsets.topic.num.partitions", "1");
        if (story.rebalances()) all.put("leader.imbalance.check.interval.seconds", "2");
        if (!isFast) all.put("moldau.fast.failover", "false");
        return ((NodeSettings.Read.Good) NodeSettings.read(all)).node();
    }

    SimHost host(int id) {
        return universe.host("node" + id);
    }

    List<SimHost> hosts() {
        return IntStream.rangeClosed(1, story.brokers()).mapToObj(this::host).toList();
    }

    Endpoint endpoint(int id) {
        return new Endpoint(host(id).name(), PORT);
    }

    String bootstrap() {
        return hosts().stream().map(each -> each + ":" + PORT).collect(Collectors.joining(","));
    }

    boolean isReady() {
        return nodes.stream().allMatch(each -> each.ready().isDone());
    }

    /// Returns the newest metadata that any node has.
    ClusterImage image() {
        return nodes.stream().max(Comparator.comparingLong(Node::imageEnd)).orElseThrow().image();
    }

    Endpoint leader(String topic, int index) {
        PartitionImage partition = image().topic(topic).partition(index);
        return endpoint(partition.hasLeader() ? partition.leader() : partition.preferredLeader());
    }

    int replicasOutOfSync() {
        int count = 0;
        for (var entry : image().topics()) {
            for (int i = 0; i < entry.getValue().partitionCount(); i++) {
                PartitionImage partition = entry.getValue().partition(i);
                count += partition.replicas().size() - partition.isr().size();
            }
        }
        return count;
    }

    List<Failover> failovers() {
        return nodes.stream().flatMap(each -> each.failovers().after(0).stream()).distinct().toList();
    }
}
