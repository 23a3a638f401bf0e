package moldau.test;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import moldau.base.Disk;
import moldau.base.LogDir;
import moldau.broker.Node;
import moldau.broker.config.NodeSettings;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.trials.threads.ExploredNetwork;
import moldau.trials.threads.ExploredWorld;

/// A whole node under Fray, with its data in memory and the topic `t`, and a world for its clients.
public final class ExploredNode implements AutoCloseable {
    public static final String TOPIC = "t";
    private static final String ADDRESS = "127.0.0.1:9092";

    public final ExploredNetwork network = new ExploredNetwork();
    public final ExploredWorld clients = new ExploredWorld(network);
    private final Map<LogDir, Disk> disks = new ConcurrentHashMap<>();
    private final ExploredWorld world;

    public ExploredNode(int loops, int partitions) {
        this.world = new ExploredWorld("node", network, loops,
                dir -> disks.computeIfAbsent(dir, _ -> new MemoryDisk(dir, System::currentTimeMillis)));
        Map<String, String> all = TestDefaults.of(1);
        all.putAll(Map.of("node.id", "1", "process.roles", "broker,controller", "log.dirs", "/in-memory",
                "listeners", "PLAINTEXT://" + ADDRESS + ",CONTROLLER://127.0.0.1:9093",
                "controller.listener.names", "CONTROLLER", "controller.quorum.voters", "1@127.0.0.1:9093"));
        switch (NodeSettings.read(all)) {
            case NodeSettings.Read.Good(NodeSettings settings) -> Node.start(world, settings, "");
            case NodeSettings.Read.Bad bad -> throw new AssertionError(bad.message());
        }
        try (ClusterAdmin admin = ClusterAdmin.open(clients, settings())) {
            admin.topics().create(new TopicSpec(TOPIC, partitions, (short) 1, Map.of()), false);
        }
    }

    /// Returns a client's settings.
    ///
    /// @param more each as `key=value`
    public static Map<String, String> settings(String... more) {
        var all = new HashMap<>(Map.of("bootstrap.servers", ADDRESS));
        for (String each : more) all.put(each.split("=")[0], each.split("=")[1]);
        return all;
    }

    @Override
    public void close() {
        clients.close();
        world.close();
    }
}
