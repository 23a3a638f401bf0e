package moldau.kafkatests;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.TopicExistsException;

/// The nodes of one test: processes of the product, brokers from id 0, controllers beside them from 3000 or in the
/// first ones.
public final class NodeProcesses implements AutoCloseable {
    private static final int FIRST_CONTROLLER = 3000;
    private static NodeProcesses idle;

    public final String id = SuiteNode.randomId();
    private final ClusterLayout layout;
    private final Map<Integer, SuiteNode> nodes = new TreeMap<>();
    private Admin admin;
    private boolean touched;
    private boolean closed;
    private boolean isReused;

    public NodeProcesses(ClusterLayout layout) {
        this.layout = layout;
        for (int i = 0; i < layout.brokers(); i++) add(i, true, layout.combined() && i < layout.controllers());
        for (int i = layout.combined() ? layout.brokers() : 0; i < layout.controllers(); i++) {
            add(FIRST_CONTROLLER + i, false, true);
        }
        prepare();
    }

    private void add(int node, boolean isBroker, boolean isController) {
        nodes.put(node, new SuiteNode(node, isBroker, isController, layout, id));
    }

    private void prepare() {
        String voters = nodes.values().stream().filter(n -> n.isController)
                .map(n -> n.id + "@localhost:" + n.quorumPort).collect(Collectors.joining(","));
        for (SuiteNode each : nodes.values()) each.prepare(voters);
    }

    public void start() {
        if (closed) prepare();
        closed = false;
        nodes.values().forEach(SuiteNode::launch);
        nodes.values().forEach(SuiteNode::awaitPort);
        awaitBrokers();
    }

    /// The one a test before this has left clean, or this one.
    public NodeProcesses started() {
        NodeProcesses c = idle;
        idle = null;
        if (c != null && c.layout.equals(layout)) {
            close();
            c.isReused = true;
            return c;
        }
        if (c != null) c.close();
        start();
        return this;
    }

    /// Nodes as a test found them do for the next one too: that saves most of the time.
    public void finished() {
        boolean clean = false;
        try {
            clean =
                    !"1".equals(System.getenv("FRESH"))
                            && !layout.sasl()
                            && !touched
                            && nodes.keySet().stream().allMatch(this::alive)
                            && Leftovers.clear(admin(), brokers());
        } catch (Exception | AssertionError e) {
            System.err.println("kit: nodes not clean: " + e);
        }
        closeAdmin();
        awaitThreads();
        if (clean) idle = this;
        else close();
    }

    /// Some tests look for leaked threads at once; the product's end a moment after close().
    private static void awaitThreads() {
        long end = System.currentTimeMillis() + 1000;
        try {
            while (System.currentTimeMillis() < end
                    && Thread.getAllStackTraces().keySet().stream()
                            .anyMatch(t -> t.getName().startsWith("moldau-client")))
                Thread.sleep(10);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public void awaitBrokers() {
        int up = (int) brokers().stream().filter(this::alive).count();
        until(
                30_000,
                () -> "kit: not all brokers are known",
                () -> admin().describeCluster().nodes().get(10, TimeUnit.SECONDS).size() >= up);
    }

    public List<Integer> brokers() {
        return nodes.values().stream().filter(n -> n.isBroker).map(n -> n.id).toList();
    }

    public List<Integer> controllers() {
        return nodes.values().stream().filter(n -> n.isController).map(n -> n.id).toList();
    }

    public boolean alive(int node) {
        return nodes.get(node).isAlive();
    }

    public void startBroker(int node) {
        if (alive(node)) return;
        nodes.get(node).launch();
        nodes.get(node).awaitPort();
        awaitBrokers();
    }

    public void stopBroker(int node) {
        touched = true;
        nodes.get(node).stop();
    }

    private synchronized void closeAdmin() {
        if (admin != null)
            try {
                admin.close(Duration.ZERO);
            } catch (RuntimeException e) {
                // the test's own result counts
            }
        admin = null;
    }

    @Override
    public void close() {
        closed = true;
        closeAdmin();
        nodes.values().forEach(SuiteNode::discard);
    }

    public String bootstrap() {
        return nodes.values().stream()
                .filter(n -> n.isBroker)
                .map(n -> "localhost:" + n.clientPort)
                .collect(Collectors.joining(","));
    }

    public String bootstrapControllers() {
        return nodes.values().stream()
                .filter(n -> n.isController)
                .map(n -> "localhost:" + n.quorumPort)
                .collect(Collectors.joining(","));
    }

    public List<Integer> ports(boolean ofBrokers) {
        return nodes.values().stream()
                .filter(n -> ofBrokers ? n.isBroker : n.isController)
                .map(n -> ofBrokers ? n.clientPort : n.quorumPort)
                .toList();
    }

    public Map<String, Object> access() {
        Map<String, Object> m = new TreeMap<>();
        m.put("bootstrap.servers", bootstrap());
        m.putAll(layout.login());
        return m;
    }

    /// The client under test does the harness's errands too.
    public synchronized Admin admin() {
        if (admin == null) admin = Admin.create(access());
        return admin;
    }

    public void create(NewTopic topic, int partitions) {
        try {
            admin().createTopics(List.of(topic)).all().get(60, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            // Some tests create one twice.
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw new AssertionError("kit: topic " + topic.name() + " not created: " + e, e);
            }
            if (isReused && deletesLeftover(topic.name(), partitions)) create(topic, partitions);
        } catch (Exception e) {
            throw new AssertionError("kit: topic " + topic.name() + " not created: " + e, e);
        }
        awaitTopic(topic.name(), partitions);
    }

    /// A client that an earlier test has left open can create that test's topic again, with the default partitions.
    private boolean deletesLeftover(String name, int partitions) {
        int[] found = new int[1];
        until(60_000, () -> "kit: topic " + name + " cannot be described or deleted", () -> {
            found[0] = topic(name).partitions().size();
            if (found[0] != partitions) admin().deleteTopics(List.of(name)).all().get(10, TimeUnit.SECONDS);
            return true;
        });
        if (found[0] != partitions) System.err.println("kit: deleted " + name + " with " + found[0] + " partitions");
        return found[0] != partitions;
    }

    public TopicDescription topic(String name) throws Exception {
        return admin().describeTopics(List.of(name))
                .allTopicNames()
                .get(10, TimeUnit.SECONDS)
                .get(name);
    }

    public void awaitTopic(String name, int partitions) {
        var seen = new AtomicReference<List<TopicPartitionInfo>>();
        until(
                60_000,
                () -> "kit: topic " + name + " should have " + partitions + " partitions with leaders: " + seen,
                () -> {
                    if (partitions == 0)
                        return !admin().listTopics()
                                .names()
                                .get(10, TimeUnit.SECONDS)
                                .contains(name);
                    List<TopicPartitionInfo> p = topic(name).partitions();
                    seen.set(p);
                    return p.size() == partitions
                            && p.stream()
                                    .allMatch(x -> x.leader() != null && !x.leader().isEmpty());
                });
        try {
            Thread.sleep(
                    nodes.size() > 1 ? 100 : 0); // the other brokers learn of it a moment later
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    public interface Check {
        boolean holds() throws Exception;
    }

    public static void until(long ms, Supplier<String> what, Check check) {
        long end = System.currentTimeMillis() + ms;
        Exception last = null;
        while (System.currentTimeMillis() < end) {
            try {
                if (check.holds()) return;
                last = null;
                Thread.sleep(50);
            } catch (IllegalStateException | InterruptedException e) {
                throw e instanceof IllegalStateException s ? s : new IllegalStateException(e);
            } catch (Exception e) {
                last = e;
                try {
                    Thread.sleep(100);
                } catch (InterruptedException i) {
                    throw new IllegalStateException(i);
                }
            }
        }
        throw new AssertionError(what.get(), last);
    }
}
