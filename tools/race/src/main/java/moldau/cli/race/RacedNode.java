package moldau.cli.race;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import moldau.cli.local.Launcher;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;

/// A node of Moldau or of Apache Kafka, broker and controller, from the same file of settings. Each has the flags of
/// the JVM that its own start script gives it.
final class RacedNode {
    private static final String CLUSTER_ID = "bW9sZGF1LXJhY2UtaWQtMQ";
    private static final List<String> APACHE_FLAGS = List.of("-Xms1G", "-Xmx1G", "-XX:+UseG1GC",
            "-XX:MaxGCPauseMillis=20", "-XX:InitiatingHeapOccupancyPercent=35", "-XX:+ExplicitGCInvokesConcurrent");
    private static final long START_NANOS_MAX = 120_000_000_000L;
    private static final int PROBE_MS = 10;
    private static final int RETRY_MS = 10;

    private final RaceFolder folder;
    private final String name;
    private final List<String> format;
    private final List<String> start;
    private final int port = RaceFolder.freePort();
    private final int tlsPort = RaceFolder.freePort();
    private final Path settings;
    private Process process;

    /// @param more lines of settings beyond those that both sides have
    private RacedNode(RaceFolder folder, String name, List<String> format, List<String> start, RaceKeys keys,
            String... more) throws IOException {
        this.folder = folder;
        this.name = name;
        this.format = format;
        this.start = start;
        Path home = folder.folder(name);
        settings = Files.writeString(home.resolve("server.properties"), """
                process.roles=broker,controller
                node.id=1
                listeners=PLAINTEXT://127.0.0.1:%d,SSL://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d
                controller.quorum.bootstrap.servers=127.0.0.1:%3$d
                controller.listener.names=CONTROLLER
                listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SSL:SSL,CONTROLLER:PLAINTEXT
                log.dirs=%s/data
                offsets.topic.replication.factor=1
                transaction.state.log.replication.factor=1
                transaction.state.log.min.isr=1
                share.coordinator.state.topic.replication.factor=1
                share.coordinator.state.topic.min.isr=1
                group.initial.rebalance.delay.ms=0
                log.segment.delete.delay.ms=0
                """.formatted(port, tlsPort, RaceFolder.freePort(), name)
                + String.join("\n", joined(keys.ofNode(), more)) + "\n");
    }

    static RacedNode moldau(RaceFolder folder, RaceKeys keys) throws IOException {
        return moldau(folder, keys, "moldau");
    }

    /// A node with so many event loops, whatever the machine.
    static RacedNode moldau(RaceFolder folder, RaceKeys keys, int loops) throws IOException {
        return moldau(folder, keys, "moldau-loops-" + loops, "moldau.loops=" + loops);
    }

    /// A node whose REST proxy listens at this URL.
    static RacedNode moldauWithProxy(RaceFolder folder, RaceKeys keys, String url) throws IOException {
        return moldau(folder, keys, "moldau-http", "moldau.rest.listeners=" + url);
    }

    private static RacedNode moldau(RaceFolder folder, RaceKeys keys, String name, String... more) throws IOException {
        return new RacedNode(folder, name, joined(Launcher.command(), "kafka-storage"),
                joined(Launcher.command(), "server", "start", "-c"), keys, more);
    }

    static RacedNode apache(RaceFolder folder, RaceKeys keys, PeerJars peers) throws IOException {
        List<String> java = List.of(RaceFolder.tool("java"), LoadProcess.STEADY_COMPILERS, "-cp", peers.classPath());
        return new RacedNode(folder, "kafka", joined(java, "-Xmx256M", "kafka.tools.StorageTool"),
                joined(joined(java, APACHE_FLAGS.toArray(String[]::new)), "kafka.Kafka"), keys);
    }

    private static List<String> joined(List<String> first, String... more) {
        var all = new ArrayList<>(first);
        all.addAll(List.of(more));
        return all;
    }

    /// Starts the node, and leaves it running.
    ///
    /// @param isNew whether it starts with an empty directory, which it first formats
    double secondsToFirstRecord(boolean isNew) throws IOException, InterruptedException {
        if (isNew) RaceFolder.delete(settings.resolveSibling("data"));
        long beganNanos = System.nanoTime();
        if (isNew) format();
        start();
        try (var producer = new KafkaProducer<>(Map.of("bootstrap.servers", address(false), "linger.ms", 0,
                "retry.backoff.ms", RETRY_MS, "retry.backoff.max.ms", RETRY_MS),
                new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("first", "record")).get();
            return (System.nanoTime() - beganNanos) / 1e9;
        } catch (ExecutionException e) {
            throw new IOException("the node at " + address(false) + " did not accept a record: " + e.getMessage(), e);
        }
    }

    private void format() throws IOException, InterruptedException {
        folder.run(name + "-format",
                joined(format, "format", "--standalone", "-t", CLUSTER_ID, "-c", settings.toString()));
    }

    /// Returns when its port takes connections.
    private void start() throws IOException, InterruptedException {
        var command = new ProcessBuilder(joined(start, settings.toString()));
        // Flags that are meant for other nodes on this machine would hold for one side only.
        command.environment().keySet().removeIf(key -> key.startsWith("KAFKA_") || key.equals("JMX_PORT"));
        command.environment().put("KAFKA_OPTS", LoadProcess.STEADY_COMPILERS);
        process = folder.startLogged(name, command);
        awaitPort(folder, name, process, port);
    }

    void awaitPort(int other) throws IOException, InterruptedException {
        awaitPort(folder, name, process, other);
    }

    static void awaitPort(RaceFolder folder, String name, Process process, int port)
            throws IOException, InterruptedException {
        for (long began = System.nanoTime(); System.nanoTime() - began < START_NANOS_MAX; Thread.sleep(PROBE_MS)) {
            if (!process.isAlive()) throw folder.failed(name, "exited during startup");
            try {
                new Socket(InetAddress.getLoopbackAddress(), port).close();
                return;
            } catch (IOException _) {
                // It does not listen yet.
            }
        }
        throw folder.failed(name, "did not start in time");
    }

    void stop() throws InterruptedException {
        process.destroy();
        process.waitFor();
    }

    /// Returns when what the node has written to its files is on the disk.
    void flush() throws IOException {
        Files.walkFileTree(settings.resolveSibling("data"), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                try (FileChannel channel = FileChannel.open(file)) {
                    channel.force(false);
                    return FileVisitResult.CONTINUE;
                } catch (IOException e) {
                    return visitFileFailed(file, e);
                }
            }

            /// The node renames and deletes files meanwhile.
            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                if (e instanceof NoSuchFileException) return FileVisitResult.CONTINUE;
                throw e;
            }
        });
    }

    String address(boolean hasTls) {
        return "127.0.0.1:" + (hasTls ? tlsPort : port);
    }

    ProcessMeter meter() {
        return new ProcessMeter(process.pid());
    }
}
