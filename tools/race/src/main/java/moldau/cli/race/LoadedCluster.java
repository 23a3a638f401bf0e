package moldau.cli.race;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.wire.Errors;
import moldau.wire.message.MetadataResponse;

/// One side of the cluster benchmark: nodes that the race has started, or a cluster of the user's, whose processes and
/// files are out of reach. The race's topics in the latter are deleted at the end, also after Ctrl-C.
final class LoadedCluster implements AutoCloseable {
    private static final long PATIENCE_NANOS = 180_000_000_000L;
    private static final int PROBE_MS = 200;
    private static final Map<String, String> MOLDAU_FLUSHES = Map.of("moldau.durability", "fsync");
    private static final Map<String, String> MOLDAU_REPLICATES = Map.of("moldau.durability", "replicated");
    private static final Map<String, String> KAFKA_FLUSHES = Map.of("flush.messages", "1");

    private final String name;
    /// The nodes that the benchmark has started; null for an external cluster given by `--brokers`.
    private final RacedCluster nodes;
    private final ClusterAdmin admin;
    private final Set<String> topics = ConcurrentHashMap.newKeySet();
    private final Thread onSignal = new Thread(this::deleteTopics, "delete the race's topics");
    private boolean isOver;

    private LoadedCluster(String name, String bootstrapServers, RacedCluster nodes) {
        this.name = name;
        this.nodes = nodes;
        admin = ClusterAdmin.open(Map.of("bootstrap.servers", bootstrapServers));
        if (nodes == null) Runtime.getRuntime().addShutdownHook(onSignal);
    }

    static LoadedCluster at(String bootstrapServers) throws IOException {
        LoadedCluster cluster;
        try {
            cluster = new LoadedCluster(bootstrapServers, bootstrapServers, null);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
        try {
            int brokers = cluster.admin.nodes().describe().brokers().size();
            if (brokers >= RacedCluster.NODES) return cluster;
            throw new IOException("the loads need three brokers, but " + bootstrapServers + " has " + brokers);
        } catch (IOException | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    static LoadedCluster started(String name, RaceFolder folder, NodeSoftware software)
            throws IOException, InterruptedException {
        var nodes = new RacedCluster(folder, software, Collections.nCopies(RacedCluster.NODES, NodeHost.THIS),
                NodeSoftware.QUICK_DELETION);
        try {
            nodes.start(false);
            return new LoadedCluster(name, nodes.bootstrapServers(), nodes);
        } catch (IOException | InterruptedException | RuntimeException e) {
            nodes.close();
            throw e;
        }
    }

    String name() {
        return name;
    }

    ClusterAdmin admin() {
        return admin;
    }

    /// Returns the brokers' process meters; empty for an external cluster.
    List<ProcessMeter> meters() {
        return nodes == null ? List.of() : nodes.meters();
    }

    /// Returns the brokers' data directories; empty for an external cluster.
    List<Path> dataFolders() throws IOException {
        return nodes == null ? List.of() : nodes.dataFolders();
    }

    /// Creates a topic with three replicas, of which two must be in sync, and returns its name once its leaders serve.
    ///
    /// @param flushes whether replicas flush to the disk before a write is acknowledged
    String createTopic(int partitions, boolean flushes) throws IOException, InterruptedException {
        String topic = "moldau-race-" + Long.toHexString(ThreadLocalRandom.current().nextLong());
        var settings = new HashMap<>(Map.of("min.insync.replicas", "2"));
        if (isMoldau(topic)) settings.putAll(flushes ? MOLDAU_FLUSHES : MOLDAU_REPLICATES);
        else if (flushes) settings.putAll(KAFKA_FLUSHES);
        create(new TopicSpec(topic, partitions, (short) RacedCluster.NODES, settings));
        awaitLeaders(topic);
        return topic;
    }

    /// Restarts the nodes that the race has started, and returns once the topic's leaders serve again.
    void restart(String topic) throws IOException, InterruptedException {
        nodes.restartOneByOne();
        awaitLeaders(topic);
    }

    private void awaitLeaders(String topic) throws InterruptedException {
        for (long began = System.nanoTime(); ; Thread.sleep(PROBE_MS)) {
            try {
                admin.offsets().at(admin.topics().partitions(topic), AdminOffsets.LATEST);
                return;
            } catch (Refused e) {
                if (!Errors.retriable(e.code()) || System.nanoTime() - began > PATIENCE_NANOS) throw e;
            }
        }
    }

    /// Creates a topic unless the cleanup has begun. After Ctrl-C the benchmark keeps running until the JVM exits, and
    /// must not leave a new topic behind.
    private synchronized void create(TopicSpec topic) throws IOException {
        if (isOver) throw new IOException("the benchmark was stopped");
        topics.add(topic.name());
        admin.topics().create(topic, false);
    }

    private boolean isMoldau(String unusedTopic) {
        try {
            admin.topics().create(new TopicSpec(unusedTopic, 1, (short) RacedCluster.NODES, MOLDAU_FLUSHES), true);
            return true;
        } catch (Refused e) {
            if (e.code() != Errors.INVALID_CONFIG) throw e;
            return false;
        }
    }

    /// A cluster that has dropped a follower does less work and waits for less, so its figures must not count.
    void checkInSync(String topic) throws IOException {
        MetadataResponse.Topic described = admin.topics().find(topic);
        if (described == null) throw new IOException("the topic " + topic + " was deleted");
        for (var each : described.partitions()) {
            if (each.isrNodes().size() < RacedCluster.NODES) {
                throw new IOException("the ISR of " + topic + "-" + each.partitionIndex() + " shrank to "
                        + each.isrNodes());
            }
        }
    }

    /// Deletes a topic and waits for the brokers to become idle, so that the cleanup does not count toward a run.
    void deleteTopic(String topic) throws IOException, InterruptedException {
        deleteWithinQuota(topic);
        topics.remove(topic);
        Thread.sleep(1000);
        ProcessMeter.awaitRest(meters());
    }

    /// Retries a throttled deletion, because creating the topic may have used up the controller mutation quota.
    private void deleteWithinQuota(String topic) throws InterruptedException {
        for (long began = System.nanoTime(); ; Thread.sleep(PROBE_MS)) {
            try {
                admin.topics().delete(topic);
                return;
            } catch (Refused e) {
                if (e.code() != Errors.THROTTLING_QUOTA_EXCEEDED
                        || System.nanoTime() - began + e.throttleTimeMs() * 1_000_000L > PATIENCE_NANOS) {
                    throw e;
                }
                Thread.sleep(e.throttleTimeMs());
            }
        }
    }

    private synchronized void deleteTopics() {
        isOver = true;
        for (String each : topics) {
            try {
                deleteWithinQuota(each);
            } catch (Refused | Unreachable | InterruptedException e) {
                if (e instanceof InterruptedException) Thread.currentThread().interrupt();
                if (e instanceof Refused refused && refused.code() == Errors.UNKNOWN_TOPIC_OR_PARTITION) continue;
                System.err.println("moldau: could not delete the topic " + each + ": " + e.getMessage());
            }
        }
    }

    @Override
    public void close() throws IOException {
        try (nodes; admin) {
            if (nodes != null) return;
            deleteTopics();
            Runtime.getRuntime().removeShutdownHook(onSignal);
        } catch (IllegalStateException _) {
            // The process is ending, and the hook deletes the topics.
        }
    }
}
