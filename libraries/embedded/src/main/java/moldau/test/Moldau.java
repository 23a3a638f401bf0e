package moldau.test;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import moldau.base.LogDir;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.NodeSettings;

/// An embedded node for tests. It is a broker and a controller, runs in this process, and has its own port.
///
/// ```java
///   try (var node = Moldau.start()) {
///       settings.put("bootstrap.servers", node.bootstrapServers());
///   }
/// ```
///
/// Any number of nodes can run at once. All methods are thread-safe.
public final class Moldau implements AutoCloseable {
    private final MoldauCluster cluster;
    private final NodeSettings settings;
    private final HeldPorts ports;
    /// The in-memory disks; null if the data is in real directories.
    private final Map<LogDir, MemoryDisk> memory;
    private final OrderedFaults faults = new OrderedFaults();
    /// The node's first internal failure, kept across restarts.
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    /// Null while it is down.
    private volatile StartedNode life;
    private boolean isClosed;

    Moldau(MoldauCluster cluster, NodeSettings settings, HeldPorts ports, boolean isInMemory) {
        this.cluster = cluster;
        this.settings = settings;
        this.ports = ports;
        this.memory = isInMemory ? new ConcurrentHashMap<>() : null;
    }

    /// Starts a node with its data in memory, and waits until clients can use it.
    public static Moldau start() {
        return builder().start();
    }

    /// Returns a builder for a cluster, or for a node with topics, settings, a data directory or a fixed port.
    public static Builder builder() {
        return new Builder();
    }

    /// The options of a node or a cluster. One builder can start any number of them.
    public static final class Builder {
        private final Map<String, String> settings = new LinkedHashMap<>();
        private final Map<String, Integer> topics = new LinkedHashMap<>();
        private final List<Integer> ports = new ArrayList<>();
        private Path folder;

        private Builder() {}

        /// Adds a setting of `server.properties`. In a cluster, `node.id` is the id of the first node.
        public Builder setting(String key, Object value) {
            settings.put(Objects.requireNonNull(key, "key"), Objects.requireNonNull(value, key).toString());
            return this;
        }

        public Builder settings(Map<String, ?> more) {
            more.forEach(this::setting);
            return this;
        }

        /// Adds a topic that is created at startup, unless the data directory already has it.
        public Builder topic(String name, int partitions) {
            topics.put(Objects.requireNonNull(name, "name"), partitions);
            return this;
        }

        /// Stores the data in a directory, which may hold an earlier node's data and remains after `close`. Each node
        /// of a cluster uses a subdirectory.
        public Builder inFolder(Path folder) {
            this.folder = Objects.requireNonNull(folder, "folder");
            return this;
        }

        /// Sets the client port of each node. The default is 0, which takes a free port.
        public Builder port(int... ofEachNode) {
            ports.clear();
            for (int each : ofEachNode) ports.add(each);
            return this;
        }

        /// Starts a node, and waits until clients can use it.
        ///
        /// @throws IllegalArgumentException if a setting or a topic is invalid
        public Moldau start() {
            return startCluster(1).nodes().getFirst();
        }

        /// Starts a cluster in which each node is a broker and a controller, and waits until clients can use all nodes.
        ///
        /// @throws IllegalArgumentException if a setting or a topic is invalid
        public MoldauCluster startCluster(int nodes) {
            return MoldauCluster.start(new ClusterPlan(nodes, settings, ports, folder), topics);
        }
    }

    /// Returns the value for `bootstrap.servers`, as `host:port`. It stays the same after a restart.
    public String bootstrapServers() {
        return ClusterPlan.address(settings);
    }

    /// Returns the node's `node.id`.
    public int id() {
        return settings.nodeId();
    }

    /// Creates a topic, and waits until clients can use it. Other topics are created automatically on first use.
    ///
    /// @throws IllegalArgumentException if the cluster rejects the topic
    public Moldau createTopic(String name, int partitions) {
        return createTopic(name, partitions, Map.of());
    }

    /// Creates a topic with settings, such as `cleanup.policy`.
    public Moldau createTopic(String name, int partitions, Map<String, String> topicSettings) {
        cluster.createTopic(name, partitions, topicSettings);
        return this;
    }

    /// Returns the clock of this node, which all nodes of a cluster share.
    public NodeClock clock() {
        return cluster.clock();
    }

    /// Rejects every request of one kind with an error, without executing it, until the fault is closed.
    ///
    /// @param error the error's name in the protocol, such as `NOT_ENOUGH_REPLICAS`
    public OrderedFault refuse(RequestKind kind, String error) {
        return faults.order(kind, Long.MAX_VALUE, new OrderedFault.Refusal(ErrorResponses.code(error)));
    }

    /// Rejects the next `times` requests of one kind. See [#refuse(RequestKind, String)].
    public OrderedFault refuse(RequestKind kind, String error, int times) {
        return faults.order(kind, times, new OrderedFault.Refusal(ErrorResponses.code(error)));
    }

    /// Executes the next `times` requests of one kind, and closes their connections instead of responding. The client
    /// cannot know whether they succeeded.
    public OrderedFault loseAnswers(RequestKind kind, int times) {
        return faults.order(kind, times, new OrderedFault.Loss());
    }

    /// Executes every request of one kind, and delays its response on the node's clock, until the fault is closed.
    /// Later responses on the same connection wait behind it.
    public OrderedFault delayAnswers(RequestKind kind, Duration delay) {
        if (delay.isNegative()) throw new IllegalArgumentException("a response delay cannot be negative: " + delay);
        return faults.order(kind, Long.MAX_VALUE, new OrderedFault.Delay(delay.toNanos()));
    }

    /// Stops the node as `kill -9` does. Connections break, written data stays, and the next start recovers the logs.
    /// It does nothing if the node is down.
    public synchronized void kill() {
        end(false);
    }

    /// Shuts the node down cleanly. It does nothing if the node is down.
    public synchronized void stop() {
        end(true);
    }

    /// Restarts the node with its data and its port, and stops it first if it is running. It waits until clients can
    /// use the node, unless its cluster lacks a majority.
    public void restart() {
        synchronized (this) {
            if (isClosed) throw new IllegalStateException("this node was closed: kill() and stop() allow a restart");
            end(true);
            launch();
        }
        cluster.awaitReady();
    }

    /// Stops the node permanently. It releases threads, files and ports, and discards data in memory.
    ///
    /// @throws IllegalStateException if the node has had an internal failure
    @Override
    public synchronized void close() {
        if (isClosed) return;
        isClosed = true;
        try {
            end(memory == null);
        } finally {
            ports.close();
            if (memory != null) memory.clear();
        }
        Throwable why = failure.get();
        if (why != null) throw new IllegalStateException("node " + id() + " failed while the test ran: " + why, why);
    }

    @Override
    public String toString() {
        return "Moldau node " + id() + " at " + bootstrapServers();
    }

    synchronized void launch() {
        EmbeddedWorld world = EmbeddedWorld.of("moldau-" + bootstrapServers(),
                settings.settings().find(BrokerSettings.MOLDAU_LOOPS).orElse(1),
                new EmbeddedClock(cluster.clock()::aheadMs), ports, memory, why -> failure.compareAndSet(null, why));
        try {
            life = new StartedNode(world, settings, cluster.id(), faults);
        } catch (RuntimeException | Error e) {
            world.close();
            throw e;
        }
    }

    Optional<StartedNode> life() {
        return Optional.ofNullable(life);
    }

    private void end(boolean isInOrder) {
        StartedNode ending = life;
        if (ending == null) return;
        life = null;
        if (isInOrder) ending.stop();
        else ending.kill();
    }
}
