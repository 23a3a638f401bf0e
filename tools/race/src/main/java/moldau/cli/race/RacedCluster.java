package moldau.cli.race;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.wire.message.MetadataResponse;

/// Three nodes of Moldau or of Apache Kafka, each broker and controller, with default settings. Their ids are 1 to 3.
final class RacedCluster implements AutoCloseable {
    static final int NODES = 3;

    private static final long PATIENCE_NANOS = 180_000_000_000L;
    private static final int PROBE_MS = 200;

    private record Node(int id, NodeHost host, int port, int replicationPort, int controllerPort, int relayPort) {
        String at(int number) {
            return host.address() + ":" + number;
        }
    }

    private final RaceFolder folder;
    private final NodeSoftware software;
    private final List<String> moreSettings;
    private final Map<String, String> clientSettings = new HashMap<>();
    private final List<Node> nodes = new ArrayList<>();
    private final List<Process> processes = new ArrayList<>();
    private final List<FetchRelay> relays = new ArrayList<>();
    private String protocol = "PLAINTEXT";

    /// @param more lines of settings for each node
    RacedCluster(RaceFolder folder, NodeSoftware software, List<NodeHost> hosts, String... more) throws IOException {
        this.folder = folder;
        this.software = software;
        moreSettings = new ArrayList<>(List.of(more));
        // Pick the relays' ports together with the nodes', so that no relay takes a port that a node is about to bind.
        int[] ports = RaceFolder.freePorts(4 * NODES);
        for (int i = 0; i < NODES; i++) {
            nodes.add(new Node(i + 1, hosts.get(i), ports[4 * i], ports[4 * i + 1], ports[4 * i + 2],
                    ports[4 * i + 3]));
        }
    }

    /// Makes all listeners use TLS, also those between the nodes. It comes before [#start].
    RacedCluster withTls(RaceKeys keys) {
        protocol = "SSL";
        moreSettings.addAll(keys.ofNode());
        moreSettings.addAll(keys.ofPeer());
        clientSettings.put("security.protocol", protocol);
        keys.ofClient().stream().map(each -> each.split("=", 2)).forEach(each -> clientSettings.put(each[0], each[1]));
        return this;
    }

    /// Returns when all brokers serve.
    ///
    /// @param hasRelays whether brokers reach each other through relays, which also hide that a process has ended
    void start(boolean hasRelays) throws IOException, InterruptedException {
        for (Node each : nodes) {
            if (hasRelays) {
                relays.add(new FetchRelay(each.host.addressOfRace(), each.relayPort,
                        new InetSocketAddress(each.host.address(), each.replicationPort)));
            }
            writeSettings(each, hasRelays ? relays.getLast().address() : each.at(each.replicationPort));
            software.format(folder, name(each), settings(each));
        }
        for (Node each : nodes) processes.add(launch(each));
        try (ClusterAdmin admin = admin()) {
            await("start", () -> admin.nodes().describe().brokers().size() == NODES);
        }
    }

    private Process launch(Node node) throws IOException {
        return software.start(folder, name(node), settings(node), node.host.prefix());
    }

    /// Stops and starts each node as in an upgrade, and returns when every partition has its preferred leader again.
    void restartOneByOne() throws IOException, InterruptedException {
        for (Node each : nodes) {
            Process old = processes.get(each.id - 1);
            old.destroy();
            if (!old.waitFor(PATIENCE_NANOS, TimeUnit.NANOSECONDS)) throw folder.failed(name(each), "did not stop");
            startAgain(each);
        }
        electPreferred();
    }

    /// Starts the node that was killed, if any, and returns when every partition has its preferred leader again.
    void restartKilled() throws IOException, InterruptedException {
        for (Node each : nodes) if (!processes.get(each.id - 1).isAlive()) startAgain(each);
        electPreferred();
    }

    private void startAgain(Node node) throws IOException, InterruptedException {
        processes.set(node.id - 1, launch(node));
        // Query the restarted node itself, because the others may not have noticed yet that it was down.
        try (ClusterAdmin admin = admin(node.at(node.port))) {
            await("take node " + node.id + " back", () -> admin.nodes().describe().brokers().size() == NODES);
        }
        awaitInSync();
    }

    private void electPreferred() throws IOException, InterruptedException {
        try (ClusterAdmin admin = admin()) {
            await("elect the preferred leaders", () -> {
                admin.replicas().elect(null, false);
                return partitions(admin).allMatch(each -> each.leaderId() == each.replicaNodes().getFirst());
            });
        }
    }

    private static Stream<MetadataResponse.Partition> partitions(ClusterAdmin admin) {
        return admin.topics().list().stream().flatMap(topic -> topic.partitions().stream());
    }

    private void writeSettings(Node node, String forBrokers) throws IOException {
        Files.writeString(settings(node), """
                process.roles=broker,controller
                node.id=%d
                listeners=PLAINTEXT://%s,REPLICATION://%s,CONTROLLER://%s
                advertised.listeners=PLAINTEXT://%2$s,REPLICATION://%s
                controller.quorum.voters=%s
                controller.listener.names=CONTROLLER
                inter.broker.listener.name=REPLICATION
                listener.security.protocol.map=PLAINTEXT:%7$s,REPLICATION:%7$s,CONTROLLER:%7$s
                log.dirs=%8$s/data
                """.formatted(node.id, node.at(node.port), node.at(node.replicationPort), node.at(node.controllerPort),
                forBrokers, listed(each -> each.id + "@" + each.at(each.controllerPort)), protocol, name(node))
                + String.join("\n", moreSettings));
    }

    private String name(Node node) {
        return software.name() + "-node-" + node.id;
    }

    private Path settings(Node node) throws IOException {
        return folder.folder(name(node)).resolve("server.properties");
    }

    private String listed(Function<Node, String> text) {
        return nodes.stream().map(text).collect(Collectors.joining(","));
    }

    String bootstrapServers() {
        return listed(each -> each.at(each.port));
    }

    private ClusterAdmin admin() {
        return admin(bootstrapServers());
    }

    private ClusterAdmin admin(String bootstrapServers) {
        var settings = new HashMap<>(clientSettings);
        settings.put("bootstrap.servers", bootstrapServers);
        return ClusterAdmin.open(settings);
    }

    /// Creates a topic with a replica on each node, of which two must be in sync.
    void createTopic(String name, int partitions) throws IOException, InterruptedException {
        try (ClusterAdmin admin = admin()) {
            admin.topics().create(new TopicSpec(name, partitions, (short) NODES, Map.of("min.insync.replicas", "2")),
                    false);
            await("create a topic", () -> admin.offsets().at(admin.topics().partitions(name), AdminOffsets.LATEST)
                    .size() == partitions);
        }
    }

    int activeController() {
        try (ClusterAdmin admin = admin()) {
            return admin.quorum().describe().partition().leaderId();
        }
    }

    /// Waits until every replica is in sync, so that the next fault hits a healthy cluster.
    void awaitInSync() throws IOException, InterruptedException {
        try (ClusterAdmin admin = admin()) {
            await("bring all replicas in sync",
                    () -> partitions(admin).allMatch(each -> each.isrNodes().size() == NODES));
        }
    }

    private void await(String what, BooleanSupplier condition) throws IOException, InterruptedException {
        for (long began = System.nanoTime(); System.nanoTime() - began < PATIENCE_NANOS; Thread.sleep(PROBE_MS)) {
            for (Node each : nodes) {
                Process process = processes.get(each.id - 1);
                if (!process.isAlive()) throw folder.failed(name(each), "exited with status " + process.exitValue());
            }
            try {
                if (condition.getAsBoolean()) return;
            } catch (Refused | Unreachable _) {
                // Retry, because starting nodes refuse connections and do not know the leaders yet.
            }
        }
        throw folder.failed(name(nodes.getFirst()), "and its cluster did not " + what + " in time");
    }

    List<ProcessMeter> meters() {
        return processes.stream().map(each -> new ProcessMeter(each.pid())).toList();
    }

    List<Path> dataFolders() throws IOException {
        var folders = new ArrayList<Path>();
        for (Node each : nodes) folders.add(settings(each).resolveSibling("data"));
        return folders;
    }

    NodeHost host(int id) {
        return nodes.get(id - 1).host;
    }

    List<FetchRelay> relays() {
        return relays;
    }

    void kill(int id) {
        RaceFolder.kill(processes.get(id - 1));
    }

    /// @param signal `STOP` or `CONT`
    void signal(int id, String signal) throws IOException, InterruptedException {
        folder.run("kill", List.of("sh", "-c", "kill -" + signal + " " + processes.get(id - 1).pid()));
    }

    @Override
    public void close() throws IOException {
        processes.forEach(RaceFolder::kill);
        for (FetchRelay each : relays) each.close();
        for (Node each : nodes) RaceFolder.delete(folder.folder(name(each)));
    }
}
