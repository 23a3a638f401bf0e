package moldau.test;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import moldau.broker.coordinator.CoordinatorTopics;

/// An embedded cluster for tests, which [Moldau.Builder#startCluster] starts. It works while more than half of its
/// nodes run. Topics have up to three replicas.
public final class MoldauCluster implements AutoCloseable {
    private final List<Moldau> nodes = new ArrayList<>();
    private final NodeClock clock = new NodeClock(this::lives);
    private final String id = ClusterPlan.newClusterId();

    private MoldauCluster() {}

    static MoldauCluster start(ClusterPlan plan, Map<String, Integer> topics) {
        var cluster = new MoldauCluster();
        for (ClusterPlan.Member each : plan.members()) {
            cluster.nodes.add(new Moldau(cluster, each.settings(), each.ports(), plan.isInMemory()));
        }
        try {
            cluster.begin(topics);
            return cluster;
        } catch (RuntimeException | Error e) {
            cluster.closeAll().forEach(e::addSuppressed);
            throw e;
        }
    }

    private void begin(Map<String, Integer> topics) {
        for (Moldau each : nodes) each.launch();
        StartedNode first = lives().getFirst();
        if (nodes.size() > 1) first.hastenElection();
        awaitReady();
        // Create the offsets topic now. Otherwise the first consumer of each test would have to retry after 100 ms.
        first.createOffsetsTopic();
        awaitTopic(CoordinatorTopics.OFFSETS);
        topics.forEach((name, partitions) -> {
            if (!first.shows(image -> image.topic(name) != null)) createTopic(name, partitions, Map.of());
        });
    }

    /// Returns the nodes, sorted by id.
    public List<Moldau> nodes() {
        return Collections.unmodifiableList(nodes);
    }

    /// Returns the node with this `node.id`, such as a leader that a client reports.
    public Moldau node(int id) {
        return nodes.stream().filter(each -> each.id() == id).findFirst().orElseThrow(() ->
                new IllegalArgumentException("there is no node " + id + ", only " + nodes));
    }

    /// Returns the addresses of all nodes, separated by commas.
    public String bootstrapServers() {
        return nodes.stream().map(Moldau::bootstrapServers).collect(Collectors.joining(","));
    }

    /// Returns the clock that all nodes share.
    public NodeClock clock() {
        return clock;
    }

    /// Creates a topic, and waits until all running nodes serve it.
    ///
    /// @throws IllegalArgumentException if the cluster rejects the topic
    public MoldauCluster createTopic(String name, int partitions) {
        return createTopic(name, partitions, Map.of());
    }

    /// Creates a topic with settings, such as `min.insync.replicas`.
    public MoldauCluster createTopic(String name, int partitions, Map<String, String> topicSettings) {
        List<StartedNode> running = lives();
        if (!isQuorum(running)) {
            throw new IllegalStateException("cannot create a topic while " + (nodes.size() - running.size()) + " of "
                    + nodes.size() + " nodes are down: call restart() first");
        }
        running.getFirst().createTopic(name, partitions, topicSettings);
        awaitTopic(name);
        return this;
    }

    /// Closes all nodes.
    ///
    /// @throws IllegalStateException if a node has had an internal failure
    @Override
    public void close() {
        List<RuntimeException> failures = closeAll();
        if (failures.isEmpty()) return;
        failures.stream().skip(1).forEach(failures.getFirst()::addSuppressed);
        throw failures.getFirst();
    }

    private List<RuntimeException> closeAll() {
        // Kill the nodes, because a clean shutdown of the last ones would wait for a quorum that is gone.
        if (nodes.size() > 1) nodes.forEach(Moldau::kill);
        var failures = new ArrayList<RuntimeException>();
        for (Moldau each : nodes) {
            try {
                each.close();
            } catch (RuntimeException e) {
                failures.add(e);
            }
        }
        return failures;
    }

    /// The cluster id with which empty log directories are formatted.
    String id() {
        return id;
    }

    /// Waits until all running nodes are ready and see each other as active. Returns at once if they are no quorum.
    void awaitReady() {
        List<StartedNode> running = lives();
        if (!isQuorum(running)) return;
        for (StartedNode each : running) each.awaitReady(nodes.size() == 1);
        for (StartedNode each : running) {
            each.await("the other nodes", image -> running.stream().allMatch(other -> image.isActive(other.id())));
        }
    }

    private void awaitTopic(String name) {
        for (StartedNode each : lives()) each.await("topic " + name, image -> image.topic(name) != null);
    }

    private boolean isQuorum(List<StartedNode> running) {
        return running.size() > nodes.size() / 2;
    }

    private List<StartedNode> lives() {
        return nodes.stream().flatMap(each -> each.life().stream()).toList();
    }
}
