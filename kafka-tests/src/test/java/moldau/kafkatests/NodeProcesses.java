package moldau.kafkatests;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;

/// The nodes of one test: processes of the product, brokers from id 0, controllers beside them from 3000 or in the
/// first ones.
public final class NodeProcesses implements AutoCloseable {
    private static final String ADMIN_LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required"
            + " username=\"plain-admin\" password=\"plain-admin-secret\"";
    private static final Collection<Process> PROCESSES = ConcurrentHashMap.newKeySet();
    private static final Path DIR =
            Path.of(System.getProperty("kit.dir", System.getProperty("java.io.tmpdir")));
    private static final AtomicInteger COUNTER = new AtomicInteger();
    private static final int FIRST_PORT = Integer.getInteger("kit.port", 11000);
    private static int port = FIRST_PORT + (int) (System.nanoTime() / 1000 % 500);

    static {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> PROCESSES.forEach(Process::destroyForcibly)));
    }

    private static final class Node {
        final int id;
        final boolean broker;
        final boolean controller;
        int clients;
        int quorum;
        Path dir;
        Process process;

        Node(int id, boolean broker, boolean controller) {
            this.id = id;
            this.broker = broker;
            this.controller = controller;
        }
    }

    public final String id = uuid();
    private final Map<Integer, Node> nodes = new TreeMap<>();
    private final Map<String, Object> properties;
    private final Map<Integer, Map<String, String>> own;
    private final Map<String, Short> features;
    private final boolean sasl;
    private final String listener;
    private final String controllers;
    private Admin admin;
    private final int disks;
    private boolean touched;
    private boolean closed;
    private final String key;
    private static NodeProcesses idle;

    public NodeProcesses(
            int brokers,
            int controllers,
            boolean combined,
            int disks,
            String listener,
            String controllerListener,
            boolean sasl,
            Map<String, Object> properties,
            Map<Integer, Map<String, String>> own,
            Map<String, Short> features) {
        this.properties = new TreeMap<>(properties);
        this.own = own;
        this.features = features;
        this.sasl = sasl;
        this.listener = listener;
        this.controllers = controllerListener;
        key =
                List.of(
                                brokers,
                                controllers,
                                combined,
                                disks,
                                listener,
                                controllerListener,
                                sasl,
                                this.properties,
                                own,
                                features)
                        .toString();
        for (int i = 0; i < brokers; i++)
            nodes.put(i, new Node(i, true, combined && i < controllers));
        for (int i = combined ? brokers : 0; i < controllers; i++)
            nodes.put(3000 + i, new Node(3000 + i, false, true));
        for (Node n : nodes.values()) {
            n.clients = freePort();
            n.quorum = freePort();
        }
        this.disks = disks;
        prepare();
    }

    private void prepare() {
        for (Node n : nodes.values()) {
            n.dir =
                    DIR.resolve(
                            String.format(
                                    "%d-%04d-node%d",
                                    ProcessHandle.current().pid(),
                                    COUNTER.getAndIncrement(),
                                    n.id));
            List<String> disk = new ArrayList<>();
            for (int d = 0; d < Math.max(1, disks); d++)
                disk.add(n.dir.resolve("data" + d).toString());
            write(n, String.join(",", disk));
        }
    }

    private static String uuid() {
        UUID u = UUID.randomUUID();
        String s =
                Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(
                                ByteBuffer.allocate(16)
                                        .putLong(u.getMostSignificantBits())
                                        .putLong(u.getLeastSignificantBits())
                                        .array());
        return s.startsWith("-") ? uuid() : s;
    }

    private static synchronized int freePort() {
        for (int tries = 0; tries < 1000; tries++) {
            int p = port;
            port = port + 1 >= FIRST_PORT + 1000 ? FIRST_PORT : port + 1;
            try (ServerSocket s = new ServerSocket(p, 1, InetAddress.getLoopbackAddress())) {
                return p;
            } catch (IOException e) {
                // taken
            }
        }
        throw new IllegalStateException("kit: no free port");
    }

    private void write(Node n, String disks) {
        Properties p = new Properties();
        p.setProperty(
                "process.roles",
                (n.broker ? "broker" : "")
                        + (n.broker && n.controller ? "," : "")
                        + (n.controller ? "controller" : ""));
        p.setProperty("node.id", "" + n.id);
        String c = controllers + "://localhost:" + n.quorum;
        String b = listener + "://localhost:" + n.clients;
        p.setProperty("listeners", n.broker && n.controller ? b + "," + c : n.broker ? b : c);
        if (n.broker) p.setProperty("advertised.listeners", b);
        p.setProperty("inter.broker.listener.name", listener);
        p.setProperty("controller.listener.names", controllers);
        p.setProperty(
                "listener.security.protocol.map",
                listener
                        + ":"
                        + (sasl ? "SASL_PLAINTEXT" : "PLAINTEXT")
                        + ","
                        + controllers
                        + ":PLAINTEXT");
        p.setProperty(
                "controller.quorum.voters",
                nodes.values().stream()
                        .filter(x -> x.controller)
                        .map(x -> x.id + "@localhost:" + x.quorum)
                        .collect(Collectors.joining(",")));
        p.setProperty("log.dirs", disks);
        p.setProperty("log.cleaner.dedupe.buffer.size", "2097152");
        p.setProperty("unstable.feature.versions.enable", "true");
        p.setProperty("unstable.api.versions.enable", "true");
        p.setProperty("moldau.http.listeners", "");
        if (sasl) {
            p.setProperty("sasl.enabled.mechanisms", "PLAIN");
            p.setProperty("sasl.mechanism.inter.broker.protocol", "PLAIN");
            p.setProperty(
                    "authorizer.class.name",
                    "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
            p.setProperty("allow.everyone.if.no.acl.found", "false");
            p.setProperty("super.users", "User:plain-admin;User:ANONYMOUS");
            p.setProperty(
                    "listener.name."
                            + listener.toLowerCase(Locale.ROOT)
                            + ".plain.sasl.jaas.config",
                    ADMIN_LOGIN
                            + " user_plain-admin=\"plain-admin-secret\" user_plain-user1=\"plain-user1-secret\";");
        }
        properties.forEach((k, v) -> p.setProperty(k, String.valueOf(v)));
        own.getOrDefault(n.id, Map.of()).forEach(p::setProperty);
        try {
            Files.createDirectories(n.dir);
            try (var o = Files.newOutputStream(n.dir.resolve("server.properties"))) {
                p.store(o, null);
            }
            if (!features.isEmpty()) return; // the product's own format command tells the nodes
            for (String d : disks.split(",")) {
                Files.createDirectories(Path.of(d));
                Files.writeString(
                        Path.of(d, "meta.properties"),
                        "version=1\ncluster.id="
                                + id
                                + "\nnode.id="
                                + n.id
                                + "\ndirectory.id="
                                + uuid()
                                + "\n");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Process run(Node n, String command, String log) throws IOException {
        ProcessBuilder b = new ProcessBuilder("/bin/sh", "-c", "exec " + command);
        b.environment().put("KAFKA_HEAP_OPTS", "-Xmx256m");
        b.environment().put("KAFKA_JVM_PERFORMANCE_OPTS", "-XX:+UseSerialGC -XX:TieredStopAtLevel=1");
        b.environment().put("MOLDAU_LIB", System.getProperty("kit.checkout") + "/cli/target/dist/lib");
        b.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(n.dir.resolve(log).toFile()));
        Process p = b.start();
        PROCESSES.add(p);
        return p;
    }

    private void launch(Node n) {
        try {
            File f = n.dir.resolve("server.properties").toFile();
            if (!features.isEmpty() && !Files.exists(n.dir.resolve("format.log"))) {
                StringBuilder c =
                        new StringBuilder(
                                "'"
                                        + System.getProperty("kit.checkout")
                                        + "/bin/kafka-storage.sh' format -t "
                                        + id
                                        + " -c '"
                                        + f
                                        + "'");
                features.forEach((k, v) -> c.append(" --feature ").append(k).append('=').append(v));
                Process p = run(n, c.toString(), "format.log");
                if (!p.waitFor(60, TimeUnit.SECONDS) || p.exitValue() != 0)
                    throw new IllegalStateException(
                            "kit: kafka-storage.sh format: "
                                    + Files.readString(n.dir.resolve("format.log")).trim());
            }
            n.process =
                    run(
                            n,
                            "'" + System.getProperty("kit.checkout") + "/moldau' '" + f + "'",
                            "node.log");
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void awaitPort(Node n) {
        until(
                60_000,
                () -> "node " + n.id + " did not start: " + tail(n),
                () -> {
                    if (!n.process.isAlive())
                        throw new IllegalStateException("kit: node " + n.id + " ended: " + tail(n));
                    try (Socket s = new Socket()) {
                        s.connect(
                                new InetSocketAddress("localhost", n.broker ? n.clients : n.quorum),
                                500);
                        return true;
                    } catch (IOException e) {
                        return false;
                    }
                });
    }

    private static String tail(Node n) {
        try {
            List<String> l = Files.readAllLines(n.dir.resolve("node.log"));
            return String.join(" / ", l.subList(Math.max(0, l.size() - 3), l.size()));
        } catch (IOException e) {
            return e.toString();
        }
    }

    public void start() {
        if (closed) prepare();
        closed = false;
        nodes.values().forEach(this::launch);
        nodes.values().forEach(this::awaitPort);
        awaitBrokers();
    }

    /// The one a test before this has left clean, or this one.
    public NodeProcesses started() {
        NodeProcesses c = idle;
        idle = null;
        if (c != null && c.key.equals(key)) {
            close();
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
                            && !sasl
                            && !touched
                            && nodes.keySet().stream().allMatch(this::alive)
                            && emptied();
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

    private boolean emptied() throws Exception {
        List<ConfigResource> brokers =
                new ArrayList<>(List.of(new ConfigResource(ConfigResource.Type.BROKER, "")));
        brokers().forEach(b -> brokers.add(new ConfigResource(ConfigResource.Type.BROKER, "" + b)));
        for (var e : admin().describeConfigs(brokers).all().get(10, TimeUnit.SECONDS).entrySet())
            for (ConfigEntry c : e.getValue().entries())
                if ((c.source() == ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG
                                || c.source()
                                        == ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG)
                        && !c.name().equals("min.insync.replicas")) // new clusters have that one
                throw new IllegalStateException(
                            e.getKey()
                                    + " has now "
                                    + c.name()
                                    + "="
                                    + c.value()
                                    + " "
                                    + c.source());
        List<String> groups =
                admin().listGroups().all().get(10, TimeUnit.SECONDS).stream()
                        .map(g -> g.groupId())
                        .toList();
        if (!groups.isEmpty()) admin().deleteConsumerGroups(groups).all().get(10, TimeUnit.SECONDS);
        var topics = admin().listTopics().names().get(10, TimeUnit.SECONDS);
        if (!topics.isEmpty()) admin().deleteTopics(topics).all().get(10, TimeUnit.SECONDS);
        until(
                10_000,
                () -> "topics remain",
                () -> admin().listTopics().names().get(10, TimeUnit.SECONDS).isEmpty());
        Thread.sleep(100);
        return true;
    }

    public void awaitBrokers() {
        int up = (int) brokers().stream().filter(this::alive).count();
        until(
                30_000,
                () -> "kit: not all brokers are known",
                () -> admin().describeCluster().nodes().get(10, TimeUnit.SECONDS).size() >= up);
    }

    public List<Integer> brokers() {
        return nodes.values().stream().filter(n -> n.broker).map(n -> n.id).toList();
    }

    public List<Integer> controllers() {
        return nodes.values().stream().filter(n -> n.controller).map(n -> n.id).toList();
    }

    public boolean alive(int node) {
        Node n = nodes.get(node);
        return n.process != null && n.process.isAlive();
    }

    public void startBroker(int node) {
        if (alive(node)) return;
        launch(nodes.get(node));
        awaitPort(nodes.get(node));
        awaitBrokers();
    }

    public void stopBroker(int node) {
        touched = true;
        Node n = nodes.get(node);
        if (n.process == null) return;
        n.process.destroy();
        try {
            if (!n.process.waitFor(30, TimeUnit.SECONDS)) n.process.destroyForcibly().waitFor();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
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
        for (Node n : nodes.values())
            if (n.process != null) {
                n.process.destroyForcibly();
                PROCESSES.remove(n.process);
            }
        if (System.getenv("KEEP_NODES") == null)
            for (Node n : nodes.values()) delete(n.dir.toFile());
    }

    private static void delete(File f) {
        File[] in = f.listFiles();
        if (in != null) for (File x : in) delete(x);
        f.delete();
    }

    public String bootstrap() {
        return nodes.values().stream()
                .filter(n -> n.broker)
                .map(n -> "localhost:" + n.clients)
                .collect(Collectors.joining(","));
    }

    public String bootstrapControllers() {
        return nodes.values().stream()
                .filter(n -> n.controller)
                .map(n -> "localhost:" + n.quorum)
                .collect(Collectors.joining(","));
    }

    public List<Integer> ports(boolean ofBrokers) {
        return nodes.values().stream()
                .filter(n -> ofBrokers ? n.broker : n.controller)
                .map(n -> ofBrokers ? n.clients : n.quorum)
                .toList();
    }

    public Map<String, Object> access() {
        Map<String, Object> m = new TreeMap<>();
        m.put("bootstrap.servers", bootstrap());
        if (sasl) {
            m.put("security.protocol", "SASL_PLAINTEXT");
            m.put("sasl.mechanism", "PLAIN");
            m.put(
                    "sasl.jaas.config",
                    ADMIN_LOGIN + ";");
        }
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
            if (!(e.getCause() instanceof TopicExistsException)) // some tests create one twice
            throw new AssertionError("kit: topic " + topic.name() + " not created: " + e, e);
        } catch (Exception e) {
            throw new AssertionError("kit: topic " + topic.name() + " not created: " + e, e);
        }
        awaitTopic(topic.name(), partitions);
    }

    public TopicDescription topic(String name) throws Exception {
        return admin().describeTopics(List.of(name))
                .allTopicNames()
                .get(10, TimeUnit.SECONDS)
                .get(name);
    }

    public void awaitTopic(String name, int partitions) {
        until(
                60_000,
                () -> "kit: topic " + name + " has no leaders",
                () -> {
                    if (partitions == 0)
                        return !admin().listTopics()
                                .names()
                                .get(10, TimeUnit.SECONDS)
                                .contains(name);
                    List<TopicPartitionInfo> p = topic(name).partitions();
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
