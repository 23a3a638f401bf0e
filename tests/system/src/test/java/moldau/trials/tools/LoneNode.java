package moldau.trials.tools;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.metrics.Readings;
import moldau.base.os.OsWorld;
import moldau.broker.Node;
import moldau.broker.config.NodeSettings;
import moldau.broker.metadata.Format;
import moldau.server.NodeStorage;
import moldau.trials.nodes.FreePort;
import moldau.trials.nodes.NodeLoops;

/// A node of ours in this process, for one side of a comparison.
public final class LoneNode implements AutoCloseable {
    private final OsWorld world;
    private final Node node;

    public LoneNode(Path dir, Map<String, String> more) {
        this(dir, more, null);
    }

    /// @param cluster the node whose cluster this one joins, or null
    private LoneNode(Path dir, Map<String, String> more, LoneNode cluster) {
        // What a controller tells of itself it knows before its listeners are open: its port cannot be 0.
        var changes = new HashMap<>(Map.of(
                "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:" + FreePort.next(),
                "log.dirs", dir.resolve("data").toString(),
                "moldau.durability", "replicated",
                "offsets.topic.num.partitions", "3"));
        changes.putAll(more);
        NodeSettings settings = ((NodeSettings.Read.Good) NodeSettings.development(changes)).node();
        if (cluster != null) {
            new NodeStorage(settings).format(cluster.node.clusterId(), Format.Quorum.None.ELSEWHERE, List.of(), false);
        }
        world = NodeLoops.world(settings);
        node = Node.start(world, settings, "");
    }

    /// Starts a broker with the id 2 in this node's cluster.
    LoneNode secondBroker(Path dir) {
        return anotherBroker(2, dir);
    }

    public LoneNode anotherBroker(int id, Path dir) {
        return new LoneNode(dir, Map.of("node.id", "" + id, "process.roles", "broker",
                "listeners", "PLAINTEXT://127.0.0.1:0", "broker.session.timeout.ms", "30000",
                "controller.quorum.bootstrap.servers", controller()), this);
    }

    public String address() {
        return address(false);
    }

    /// What it counts, as of now.
    public Readings readings() {
        return node.vitals().readings();
    }

    /// What `/health` would report.
    public List<String> ailments() {
        return node.vitals().ailments();
    }

    /// Where its controller listens.
    public String controller() {
        return address(true);
    }

    private String address(boolean isController) {
        return node.listeners().stream().filter(each -> each.controller() == isController).findFirst().orElseThrow()
                .bound().toString();
    }

    @Override
    public void close() {
        node.stop();
        world.close();
    }
}
