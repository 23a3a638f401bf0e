package moldau.cli.server;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import moldau.broker.config.NodeSettings;
import moldau.client.Admin;
import moldau.server.Server;

/// The part of [Training] in which three nodes replicate, lose their active controller, and take it back. A node first
/// runs the code of a failover while writes wait for it, so that code must be loaded and linked beforehand.
final class TrainingCluster implements AutoCloseable {
    private static final int NODES = 3;
    private static final long PATIENCE_NANOS = 60_000_000_000L;
    private static final int PROBE_MS = 20;
    /// Brokers find each other within this time, and only then is the death of one noticed at once.
    private static final int WATCH_BEGINS_MS = 1_300;

    private final TrainingFiles files;
    /// By id, from node 1 on.
    private final List<Server> nodes = new ArrayList<>();
    private final List<TrainingApplication> applications = new ArrayList<>();

    TrainingCluster(Path folder) throws IOException {
        files = new TrainingFiles(folder, NODES);
    }

    void run() throws IOException, InterruptedException {
        for (int id = 1; id <= NODES; id++) nodes.add(launch(id));
        await("start", () -> nodes.stream().allMatch(each -> each.node().ready().isDone()));
        nodes.forEach(Server::awaitReady);
        long watchBeginsNanos = System.nanoTime() + WATCH_BEGINS_MS * 1_000_000L;
        try (Admin admin = Admin.open(client("PLAINTEXT"))) {
            await("register its brokers", () -> admin.describeCluster().brokers().size() == NODES);
            startApplications(admin);
            applications.forEach(TrainingApplication::writeAndRead);
            await("watch its brokers", () -> System.nanoTime() - watchBeginsNanos >= 0);
            failOver(admin);
        }
    }

    /// Each node coordinates one application, because the hashes of their names are consecutive.
    private void startApplications(Admin admin) {
        applications.add(new TrainingApplication(admin, "a", client("PLAINTEXT"), "none", "classic"));
        applications.add(new TrainingApplication(admin, "b", client("SSL"), "lz4", "consumer"));
        applications.add(new TrainingApplication(admin, "c", client("PLAINTEXT"), "zstd", "classic"));
    }

    private void failOver(Admin admin) throws IOException, InterruptedException {
        int id = admin.quorum().describe().partition().leaderId();
        applications.forEach(TrainingApplication::write);
        nodes.get(id - 1).kill();
        applications.forEach(TrainingApplication::writeAndRead);
        nodes.set(id - 1, launch(id));
        await("take node " + id + " back", () -> admin.topics().stream().flatMap(each -> each.partitions().stream())
                .allMatch(each -> each.isrNodes().size() == NODES));
    }

    private Server launch(int id) throws IOException {
        String count = Integer.toString(NODES);
        Path file = files.combined(id, Map.of("controller.quorum.voters", files.voters(), "min.insync.replicas", "2",
                "offsets.topic.num.partitions", count, "transaction.state.log.num.partitions", count,
                "group.initial.rebalance.delay.ms", "0"));
        NodeSettings settings = NodeOptions.read(ServerStart.grammar().read(List.of("-c", file.toString())), Map.of());
        FirstFormat.ifEmpty(settings, TrainingFiles.CLUSTER_ID);
        return Server.launch(settings, "");
    }

    private Map<String, String> client(String listener) {
        var settings = new HashMap<>(listener.equals("SSL") ? files.tlsOfClient() : Map.of());
        settings.put("bootstrap.servers", nodes.stream().flatMap(each -> each.node().listeners().stream())
                .filter(each -> each.name().equals(listener)).map(each -> each.bound().toString())
                .collect(Collectors.joining(",")));
        return settings;
    }

    private static void await(String what, BooleanSupplier condition) throws InterruptedException {
        for (long beganNanos = System.nanoTime(); !condition.getAsBoolean(); Thread.sleep(PROBE_MS)) {
            if (System.nanoTime() - beganNanos > PATIENCE_NANOS) {
                throw new IllegalStateException("the cluster did not " + what + " in time");
            }
        }
    }

    /// The last nodes could not stop in good order, because they would have no controller.
    @Override
    public void close() {
        try {
            applications.forEach(TrainingApplication::close);
        } finally {
            nodes.forEach(Server::kill);
        }
    }
}
