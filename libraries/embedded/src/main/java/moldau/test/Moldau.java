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

/// A node for a test: broker and controller, in this process, on a port of its own.
///
/// ```java
///   try (var node = Moldau.start()) {
///       settings.put("bootstrap.servers", node.bootstrapServers());
///   }
/// ```
///
/// Any number may run at a time. All methods may be called on any thread.
public final class Moldau implements AutoCloseable {
    private final MoldauCluster cluster;
    private final NodeSettings settings;
    private final HeldPorts ports;
    /// Null where the data lie in folders.
    private final Map<LogDir, MemoryDisk> memory;
    private final OrderedFaults faults = new OrderedFaults();
    /// The first thing that went wrong inside, in any life.
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    /// Null while it is down.
    private volatile NodeLife life;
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

    /// For a node with topics, settings, a folder or a port, and for a cluster.
    public static Builder builder() {
        return new Builder();
    }

    /// What a node or a cluster is to be like. It may start any number of them.
    public static final class Builder {
        private final Map<String, String> settings = new LinkedHashMap<>();
        private final Map<String, Integer> topics = new LinkedHashMap<>();
        private final List<Integer> ports = new ArrayList<>();
        private Path folder;

        private Builder() {}

        /// A setting of `server.properties`. In a cluster `node.id` is that of the first node.
        public Builder setting(String key, Object value) {
            settings.put(Objects.requireNonNull(key, "key"), Objects.requireNonNull(value, key).toString());
            return this;
        }

        public Builder settings(Map<String, ?> more) {
            more.forEach(this::setting);
            return this;
        }

        /// A topic that is there from the start. One that a folder has already stays as it is.
        public Builder topic(String name, int partitions) {
            topics.put(Objects.requireNonNull(name, "name"), partitions);
            return this;
        }

        /// Keeps the data in `folder`, which stays when the node is closed and may hold those of an earlier one. The
        /// nodes of a cluster each take a folder below it.
        public Builder inFolder(Path folder) {
            this.folder = Objects.requireNonNull(folder, "folder");
            return this;
        }

        /// The port for clients, one for each node; 0 is a free one, as without this call.
        public Builder port(int... ofEachNode) {
            ports.clear();
            for (int each : ofEachNode) ports.add(each);
            return this;
        }

        /// Starts a node and waits until clients can use it.
        ///
        /// @throws IllegalArgumentException if a setting or a topic cannot be used
        public Moldau start() {
            return startCluster(1).nodes().getFirst();
        }

        /// Starts `nodes` nodes, each a broker and a voting controller, and waits until clients can use all.
        ///
        /// @throws IllegalArgumentException if a setting or a topic cannot be used
        public MoldauCluster startCluster(int nodes) {
            return MoldauCluster.start(new ClusterPlan(nodes, settings, ports, folder), topics);
        }
    }

    /// What clients take for `bootstrap.servers`, as `host:port`. It stays the same through kills and restarts.
    public String bootstrapServers() {
        return ClusterPlan.address(settings);
    }

    /// Its `node.id`.
    public int id() {
        return settings.nodeId();
    }

    /// Makes a topic, and waits until it is served. Others are made when a client first asks for them.
    ///
    /// @throws IllegalArgumentException if the cluster refuses it
    public Moldau createTopic(String name, int partitions) {
        return createTopic(name, partitions, Map.of());
    }

    /// @param topicSettings such as `cleanup.policy`
    public Moldau createTopic(String name, int partitions, Map<String, String> topicSettings) {
        cluster.createTopic(name, partitions, topicSettings);
        return this;
    }

    /// The time of this node, and of its cluster.
    public NodeClock clock() {
        return cluster.clock();
    }

    /// Answers each request of a kind with an error, and does not carry it out, until the fault is closed.
    ///
    /// @param error its name in the protocol, such as `NOT_ENOUGH_REPLICAS`
    public OrderedFault refuse(RequestKind kind, String error) {
        return faults.order(kind, Long.MAX_VALUE, new OrderedFault.Refusal(ErrorAnswers.code(error)));
    }

    /// As [#refuse(RequestKind, String)], for the next `times` requests.
    public OrderedFault refuse(RequestKind kind, String error, int times) {
        return faults.order(kind, times, new OrderedFault.Refusal(ErrorAnswers.code(error)));
    }

    /// Carries out the next `times` requests of a kind, and closes their connections in the place of an answer: the
    /// client cannot know what became of them.
    public OrderedFault loseAnswers(RequestKind kind, int times) {
        return faults.order(kind, times, new OrderedFault.Loss());
    }

    /// Carries out each request of a kind, and holds its answer back for `delay` of the node's clock, until the fault
    /// is closed. What was asked later on the same connection waits behind it.
    public OrderedFault delayAnswers(RequestKind kind, Duration delay) {
        if (delay.isNegative()) throw new IllegalArgumentException("a response delay cannot be negative: " + delay);
        return faults.order(kind, Long.MAX_VALUE, new OrderedFault.Delay(delay.toNanos()));
    }

    /// Ends the node as `kill -9` would: connections break, nothing is handed over, and the next start checks the
    /// logs. What was written stays. Nothing happens if it is down.
    public synchronized void kill() {
        end(false);
    }

    /// Stops the node in good order, as a signal would. Nothing happens if it is down.
    public synchronized void stop() {
        end(true);
    }

    /// Starts the node again with its data and its port; one that runs is stopped first. Waits until clients can use
    /// it, unless so many of its cluster are down that it has to wait for them.
    public void restart() {
        synchronized (this) {
            if (isClosed) throw new IllegalStateException("this node was closed: kill() and stop() allow a restart");
            end(true);
            launch();
        }
        cluster.awaitReady();
    }

    /// Ends the node for good: its threads, files and ports are given back, and data in memory are dropped.
    ///
    /// @throws IllegalStateException if something went wrong inside of it meanwhile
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
        LifeWorld world = LifeWorld.of("moldau-" + bootstrapServers(),
                settings.settings().find(BrokerSettings.MOLDAU_LOOPS).orElse(1),
                new LifeClock(cluster.clock()::aheadMs), ports, memory, why -> failure.compareAndSet(null, why));
        try {
            life = new NodeLife(world, settings, cluster.id(), faults);
        } catch (RuntimeException | Error e) {
            world.close();
            throw e;
        }
    }

    Optional<NodeLife> life() {
        return Optional.ofNullable(life);
    }

    private void end(boolean isInOrder) {
        NodeLife ending = life;
        if (ending == null) return;
        life = null;
        if (isInOrder) ending.stop();
        else ending.kill();
    }
}
