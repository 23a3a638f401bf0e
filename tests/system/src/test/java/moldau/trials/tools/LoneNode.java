package moldau.trials.tools;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.metrics.Readings;
import moldau.base.os.OsWorld;
import moldau.broker.Node;
import moldau.broker.config.NodeSettings;
import moldau.trials.nodes.FreePort;
import moldau.trials.nodes.NodeLoops;

/// A node of ours in this process, for one side of a comparison.
public final class LoneNode implements AutoCloseable {
    private final OsWorld world;
    private final Node node;

    public LoneNode(Path dir, Map<String, String> more) {
        // What a controller tells of itself it knows before its listeners are open: its port cannot be 0.
        var changes = new HashMap<>(Map.of(
                "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:" + FreePort.next(),
                "log.dirs", dir.resolve("data").toString(),
                "moldau.durability", "replicated",
                "offsets.topic.num.partitions", "3"));
        changes.putAll(more);
        NodeSettings settings = ((NodeSettings.Read.Good) NodeSettings.development(changes)).node();
        world = NodeLoops.world(settings);
        node = Node.start(world, settings, "");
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
