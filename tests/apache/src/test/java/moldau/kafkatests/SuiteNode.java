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
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/// One node of a test's cluster: its ports, its folder and its process.
final class SuiteNode {
    private static final Collection<SuiteNode> STARTED = ConcurrentHashMap.newKeySet();
    private static final Path FOLDERS = Path.of(System.getProperty("kit.dir", System.getProperty("java.io.tmpdir")));
    private static final String CHECKOUT = System.getProperty("kit.checkout");
    private static final AtomicInteger MADE = new AtomicInteger();
    private static final int FIRST_PORT = Integer.getInteger("kit.port", 11000);
    private static final int PORTS = 1000;
    private static int nextPort = FIRST_PORT + Math.floorMod(System.nanoTime() / 1000, PORTS / 2);

    static {
        Runtime.getRuntime().addShutdownHook(
                new Thread(() -> STARTED.forEach(each -> each.process.destroyForcibly())));
    }

    final int id;
    final boolean isBroker;
    final boolean isController;
    final int clientPort = freePort();
    final int quorumPort = freePort();
    private final int metricsPort = freePort();
    private final ClusterLayout layout;
    private final String clusterId;
    private Path folder;
    private volatile Process process;

    SuiteNode(int id, boolean isBroker, boolean isController, ClusterLayout layout, String clusterId) {
        this.id = id;
        this.isBroker = isBroker;
        this.isController = isController;
        this.layout = layout;
        this.clusterId = clusterId;
    }

    /// Of all that this virtual machine has started.
    static List<SuiteNode> running() {
        return STARTED.stream().filter(SuiteNode::isAlive).toList();
    }

    /// An id as Kafka writes it; none that a command would take for an option.
    static String randomId() {
        UUID random = UUID.randomUUID();
        String text = Base64.getUrlEncoder().withoutPadding().encodeToString(ByteBuffer.allocate(16)
                .putLong(random.getMostSignificantBits()).putLong(random.getLeastSignificantBits()).array());
        return text.startsWith("-") ? randomId() : text;
    }

    private static synchronized int freePort() {
        for (int tries = 0; tries < PORTS; tries++) {
            int port = nextPort;
            nextPort = port + 1 < FIRST_PORT + PORTS ? port + 1 : FIRST_PORT;
            if (isFree(port)) return port;
        }
        throw new IllegalStateException("kit: no free port");
    }

    private static boolean isFree(int port) {
        try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    String metricsListener() {
        return "http://127.0.0.1:" + metricsPort;
    }

    List<String> disks() {
        return IntStream.range(0, Math.max(1, layout.disks())).mapToObj(at -> folder.resolve("data" + at).toString())
                .toList();
    }

    /// Gives the node a new folder with its settings.
    void prepare(String voters) {
        folder = FOLDERS.resolve("%d-%04d-node%d".formatted(ProcessHandle.current().pid(), MADE.getAndIncrement(), id));
        try {
            Files.createDirectories(folder);
            try (var out = Files.newOutputStream(settings())) {
                layout.settings(this, voters).store(out, null);
            }
            // Levels of features need the product's own format command; without them its start-up is saved.
            if (!layout.features().isEmpty()) return;
            for (String disk : disks()) {
                Files.write(Files.createDirectories(Path.of(disk)).resolve("meta.properties"),
                        List.of("version=1", "cluster.id=" + clusterId, "node.id=" + id, "directory.id=" + randomId()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path settings() {
        return folder.resolve("server.properties");
    }

    void launch() {
        try {
            if (!layout.features().isEmpty() && !Files.exists(folder.resolve("format.log"))) format();
            process = run(List.of(CHECKOUT + "/moldau", settings().toString()), "node.log");
            STARTED.add(this);
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void format() throws IOException, InterruptedException {
        var command = new ArrayList<>(
                List.of(CHECKOUT + "/bin/kafka-storage.sh", "format", "-t", clusterId, "-c", settings().toString()));
        layout.features().forEach((name, level) -> command.addAll(List.of("--feature", name + "=" + level)));
        Process formatting = run(command, "format.log");
        if (!formatting.waitFor(60, TimeUnit.SECONDS) || formatting.exitValue() != 0) {
            formatting.destroyForcibly();
            throw new IllegalStateException(
                    "kit: kafka-storage.sh format: " + Files.readString(folder.resolve("format.log")).trim());
        }
    }

    private Process run(List<String> command, String log) throws IOException {
        var builder = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve(log).toFile()));
        builder.environment().put("KAFKA_HEAP_OPTS", "-Xmx256m");
        builder.environment().put("KAFKA_JVM_PERFORMANCE_OPTS", "-XX:+UseSerialGC -XX:TieredStopAtLevel=1");
        builder.environment().put("MOLDAU_LIB", CHECKOUT + "/tools/cli/target/dist/lib");
        return builder.start();
    }

    void awaitPort() {
        NodeProcesses.until(60_000, () -> "node " + id + " did not start: " + lastWords(), () -> {
            if (!process.isAlive()) throw new IllegalStateException("kit: node " + id + " ended: " + lastWords());
            try (var socket = new Socket()) {
                socket.connect(new InetSocketAddress("localhost", isBroker ? clientPort : quorumPort), 500);
                return true;
            } catch (IOException e) {
                return false;
            }
        });
    }

    private String lastWords() {
        try {
            List<String> lines = Files.readAllLines(folder.resolve("node.log"));
            return String.join(" / ", lines.subList(Math.max(0, lines.size() - 3), lines.size()));
        } catch (IOException e) {
            return e.toString();
        }
    }

    boolean isAlive() {
        return process != null && process.isAlive();
    }

    /// In good order, if that takes no more than half a minute.
    void stop() {
        if (process == null) return;
        process.destroy();
        try {
            if (!process.waitFor(30, TimeUnit.SECONDS)) process.destroyForcibly().waitFor();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Kills the process and deletes the folder.
    void discard() {
        if (process != null) process.destroyForcibly();
        STARTED.remove(this);
        if (System.getenv("KEEP_NODES") == null) delete(folder.toFile());
    }

    private static void delete(File file) {
        File[] inside = file.listFiles();
        if (inside != null) for (File each : inside) delete(each);
        file.delete();
    }
}
