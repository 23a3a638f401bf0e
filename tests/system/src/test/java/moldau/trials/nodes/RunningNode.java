package moldau.trials.nodes;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.LogDir;
import moldau.base.os.OsWorld;
import moldau.broker.Node;
import moldau.broker.Vitals;
import moldau.broker.config.NodeSettings;
import moldau.broker.metadata.Directories;
import moldau.broker.metadata.Format;
import moldau.state.cluster.Bootstrap;
import moldau.state.cluster.Features;

/// One of our nodes with a world of its own, formatted if its directory is empty.
public final class RunningNode implements AutoCloseable {
    static final String CLUSTER = "MkU3OEVBNTcwNTJENDM2Qg";

    private final Map<String, String> settings;
    private String cluster = CLUSTER;
    private OsWorld world;
    private Node node;

    private RunningNode(Map<String, String> settings) {
        this.settings = settings;
    }

    /// @param port of its listener, for others to know before it runs
    static RunningNode controller(int id, int port, Path dir, Map<String, String> more) {
        var settings = new HashMap<>(Map.of(
                "node.id", "" + id,
                "process.roles", "controller",
                "listeners", "CONTROLLER://127.0.0.1:" + port,
                "controller.listener.names", "CONTROLLER",
                "controller.quorum.voters", id + "@127.0.0.1:" + port,
                "log.dirs", dir.toString()));
        settings.putAll(more);
        return new RunningNode(settings).start();
    }

    /// @param settings all that it is told
    public static RunningNode of(Map<String, String> settings) {
        return new RunningNode(new HashMap<>(settings)).start();
    }

    /// As above, of a cluster that is there already.
    public static RunningNode of(Map<String, String> settings, String clusterId) {
        var node = new RunningNode(new HashMap<>(settings));
        node.cluster = clusterId;
        return node.start();
    }

    /// @param voters `controller.quorum.voters`
    static RunningNode broker(int id, String voters, Path dir) {
        return new RunningNode(new HashMap<>(Map.of(
                "node.id", "" + id,
                "process.roles", "broker",
                "listeners", "PLAINTEXT://127.0.0.1:0",
                "controller.listener.names", "CONTROLLER",
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
                "controller.quorum.voters", voters,
                "offsets.topic.replication.factor", "1",
                "group.initial.rebalance.delay.ms", "0",
                "log.dirs", dir.toString()))).start();
    }

    RunningNode start() {
        NodeSettings read = ((NodeSettings.Read.Good) NodeSettings.read(settings)).node();
        world = NodeLoops.world(read);
        try {
            format(read);
            node = Node.start(world, read, "");
        } catch (RuntimeException | Error e) {
            world.close();
            throw e;
        }
        return this;
    }

    private void format(NodeSettings read) {
        var dir = new LogDir(read.metadataLogDir());
        var directories = new Directories(world, List.of(dir), dir);
        if (!directories.isUnformatted()) return;
        new Format(world, new Format.Wish(cluster, read.nodeId(), read.isController(),
                read.voters().isEmpty() ? Format.Quorum.None.ELSEWHERE : Format.Quorum.None.FIXED,
                Bootstrap.atFormat(Features.METADATA_LATEST), false)).run(directories);
    }

    void stop() {
        if (node == null) return;
        node.stop();
        world.close();
        node = null;
    }

    /// Where clients reach it.
    public String bootstrap() {
        return node.listeners().stream().filter(door -> !door.controller()).findFirst().orElseThrow()
                .bound().toString();
    }

    /// As above, by one of several listeners.
    String bootstrap(String listener) {
        return node.listeners().stream().filter(door -> door.name().equals(listener)).findFirst().orElseThrow()
                .bound().toString();
    }

    @Override
    public void close() {
        stop();
    }

    Vitals vitals() {
        return node.vitals();
    }
}
