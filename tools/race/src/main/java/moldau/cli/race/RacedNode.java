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
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;

/// A node of Moldau or of Apache Kafka, broker and controller, from the same file of settings.
final class RacedNode {
    private static final long START_NANOS_MAX = 120_000_000_000L;
    private static final int PROBE_MS = 10;
    private static final int RETRY_MS = 10;

    private final RaceFolder folder;
    private final String name;
    private final NodeSoftware software;
    private final int port = RaceFolder.freePort();
    private final int tlsPort = RaceFolder.freePort();
    private final Path settings;
    private Process process;

    /// @param more lines of settings beyond those that both sides have
    private RacedNode(RaceFolder folder, String name, NodeSoftware software, RaceKeys keys, String... more)
            throws IOException {
        this.folder = folder;
        this.name = name;
        this.software = software;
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
                """.formatted(port, tlsPort, RaceFolder.freePort(), name)
                + String.join("\n", NodeSoftware.joined(keys.ofNode(), more)) + "\n"
                + NodeSoftware.QUICK_DELETION + "\n");
    }

    static RacedNode moldau(RaceFolder folder, RaceKeys keys) throws IOException {
        return moldau(folder, keys, "moldau");
    }

    /// Creates a Moldau node with a fixed number of event loops, regardless of the machine's cores.
    static RacedNode moldau(RaceFolder folder, RaceKeys keys, int loops) throws IOException {
        return moldau(folder, keys, "moldau-loops-" + loops, "moldau.loops=" + loops);
    }

    /// A node whose REST proxy listens at this URL.
    static RacedNode moldauWithProxy(RaceFolder folder, RaceKeys keys, String url) throws IOException {
        return moldau(folder, keys, "moldau-http", "moldau.rest.listeners=" + url);
    }

    /// A node with a REST proxy and a registry at these URLs. It keeps no deleted topics, which would fill the disk.
    static RacedNode moldauWithServices(RaceFolder folder, RaceKeys keys, String proxy, String registry)
            throws IOException {
        return moldau(folder, keys, "moldau-commands", "moldau.rest.listeners=" + proxy,
                "moldau.http.listeners=" + registry, "moldau.topic.undelete.hours=0");
    }

    private static RacedNode moldau(RaceFolder folder, RaceKeys keys, String name, String... more) throws IOException {
        return new RacedNode(folder, name, NodeSoftware.moldau(), keys, more);
    }

    static RacedNode apache(RaceFolder folder, RaceKeys keys, PeerJars peers, List<String> more) throws IOException {
        return new RacedNode(folder, "kafka", NodeSoftware.apache(peers), keys, more.toArray(String[]::new));
    }

    /// Starts the node, and leaves it running.
    ///
    /// @param isNew whether it starts with an empty directory, which it first formats
    double secondsToFirstRecord(boolean isNew) throws IOException, InterruptedException {
        if (isNew) RaceFolder.delete(dataFolder());
        long beganNanos = System.nanoTime();
        if (isNew) software.format(folder, name, settings, "--standalone");
        process = software.start(folder, name, settings, List.of());
        awaitPort(port);
        try (var producer = new KafkaProducer<>(Map.of("bootstrap.servers", address(false), "linger.ms", 0,
                "retry.backoff.ms", RETRY_MS, "retry.backoff.max.ms", RETRY_MS),
                new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("first", "record")).get();
            return (System.nanoTime() - beganNanos) / 1e9;
        } catch (ExecutionException e) {
            throw new IOException("the node at " + address(false) + " did not accept a record: " + e.getMessage(), e);
        }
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
                // The process is not listening yet, so retry.
            }
        }
        throw folder.failed(name, "did not start in time");
    }

    void stop() throws InterruptedException {
        process.destroy();
        process.waitFor();
    }

    /// Ends the node without flushing its logs, if it runs.
    void kill() {
        if (process != null) RaceFolder.kill(process);
    }

    Path dataFolder() {
        return settings.resolveSibling("data");
    }

    /// Returns when what the node has written to its files is on the disk.
    void flush() throws IOException {
        Files.walkFileTree(dataFolder(), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                try (FileChannel channel = FileChannel.open(file)) {
                    channel.force(false);
                    return FileVisitResult.CONTINUE;
                } catch (IOException e) {
                    return visitFileFailed(file, e);
                }
            }

            /// Ignores missing files, because the running node renames and deletes files during the walk.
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
