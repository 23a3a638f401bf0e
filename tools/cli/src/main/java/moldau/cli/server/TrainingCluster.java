package moldau.cli.server;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import moldau.broker.Node;
import moldau.broker.config.NodeSettings;
import moldau.client.net.Wait;
import moldau.server.NodeServer;
import moldau.state.cluster.ClusterImage;

/// The part of [Training] in which three nodes replicate, and the active controller is killed and restarted. Failover
/// code first runs while writes are blocked, so its classes must be loaded and linked ahead of time.
final class TrainingCluster implements AutoCloseable {
    private static final int NODES = 3;
    private static final long TIMEOUT_MS = 60_000;
    private static final int PROBE_MS = 20;
    /// How long brokers need to start monitoring each other. Only then do they detect a crash immediately.
    private static final int WATCH_BEGINS_MS = 1_300;

    private final TrainingFiles files;
    /// The nodes in id order, starting with node 1.
    private final List<NodeServer> nodes = new ArrayList<>();
    private Process applications;

    TrainingCluster(Path folder) throws IOException {
        files = new TrainingFiles(folder, NODES);
    }

    void run() throws IOException, InterruptedException {
        for (int id = 1; id <= NODES; id++) nodes.add(launch(id));
        await("start", () -> nodes.stream().allMatch(each -> each.node().ready().isDone()));
        nodes.forEach(NodeServer::awaitReady);
        long watchBeginsNanos = System.nanoTime() + WATCH_BEGINS_MS * 1_000_000L;
        await("register its brokers", () -> nodes.stream().allMatch(each -> isWhole(each.node().image())));
        startApplications();
        await("watch its brokers", () -> System.nanoTime() - watchBeginsNanos >= 0);

        int id = activeController();
        nodes.get(id - 1).kill();
        finishApplications();
        nodes.set(id - 1, launch(id));
        await("take node " + id + " back", () -> isWhole(nodes.get(id % NODES).node().image()));
    }

    /// Starts the clients in a separate JVM. That keeps their classes out of the class cache, which every node loads
    /// completely at startup.
    private void startApplications() throws IOException {
        applications = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow",
                "-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
                TrainingApplication.class.getName(), addresses("PLAINTEXT"), addresses("SSL"),
                files.truststore().toString()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        if (applications.inputReader().lines().noneMatch(TrainingApplication.READY::equals)) {
            throw new IllegalStateException("the applications failed before the failover");
        }
    }

    private void finishApplications() throws IOException, InterruptedException {
        applications.getOutputStream().close();
        applications.getInputStream().transferTo(System.err);
        if (applications.waitFor() != 0) throw new IllegalStateException("the applications failed after the failover");
    }

    private int activeController() {
        return nodes.stream().map(NodeServer::node).max(Comparator.comparingInt(Node::leadsQuorumIn)).orElseThrow()
                .settings().nodeId();
    }

    /// Whether all brokers serve, and are in sync in the applications' topics.
    private static boolean isWhole(ClusterImage image) {
        return IntStream.rangeClosed(1, NODES).allMatch(image::isActive)
                && TrainingApplication.NAMES.stream().map(image::topic).filter(Objects::nonNull)
                        .flatMap(topic -> IntStream.range(0, topic.partitionCount()).mapToObj(topic::partition))
                        .allMatch(each -> each.isr().size() == NODES);
    }

    private NodeServer launch(int id) throws IOException {
        String count = Integer.toString(NODES);
        Path file = files.combined(id, Map.of("controller.quorum.voters", files.voters(), "min.insync.replicas", "2",
                "offsets.topic.num.partitions", count, "transaction.state.log.num.partitions", count,
                "group.initial.rebalance.delay.ms", "0"));
        NodeSettings settings = NodeOptions.read(ServerStart.grammar().read(List.of("-c", file.toString())), Map.of());
        FirstFormat.ifEmpty(settings, TrainingFiles.CLUSTER_ID, true);
        return NodeServer.launch(settings, "");
    }

    private String addresses(String listener) {
        return nodes.stream().flatMap(each -> each.node().listeners().stream())
                .filter(each -> each.name().equals(listener)).map(each -> each.bound().toString())
                .collect(Collectors.joining(","));
    }

    private static void await(String what, BooleanSupplier condition) {
        if (!Wait.inRealTime().upTo(TIMEOUT_MS).every(PROBE_MS).until(condition)) {
            throw new IllegalStateException("the cluster did not " + what + " in time");
        }
    }

    /// Kills the nodes, because the last ones could not do a controlled shutdown without an active controller.
    @Override
    public void close() {
        if (applications != null) applications.destroyForcibly();
        nodes.forEach(NodeServer::kill);
    }
}
