package moldau.trials.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import moldau.cli.Main;
import moldau.cli.terminal.Terminal;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.server.Server;
import moldau.trials.kit.FreePort;

/// A node in this process with ACLs, SCRAM and remote storage, and the ways in which the tests use it.
final class Site implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    final Path data;
    final Path remote;
    final Server server;
    final ClusterAdmin admin;
    private final String saslAddress = "127.0.0.1:" + FreePort.next();

    record Said(int exit, String out, String err) {}

    Site(Path home, Map<String, String> more) throws IOException {
        data = home.resolve("data");
        remote = Files.createDirectories(home.resolve("remote"));
        var settings = new HashMap<>(Map.of(
                "listeners", "PLAINTEXT://127.0.0.1:0,SASL_PLAINTEXT://" + saslAddress + ",CONTROLLER://127.0.0.1:0",
                "listener.security.protocol.map",
                "PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                "sasl.enabled.mechanisms", "SCRAM-SHA-512",
                "listener.name.sasl_plaintext.scram-sha-512.sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required;",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:ANONYMOUS", "log.dirs", data.toString(), "moldau.http.listeners", "",
                "moldau.loops", "2", "auto.create.topics.enable", "false"));
        settings.putAll(Map.of("remote.log.storage.system.enable", "true", "rsm.config.storage.root", remote.toString(),
                "rlmm.config.remote.log.metadata.topic.num.partitions", "1",
                "remote.log.manager.task.interval.ms", "50",
                "log.retention.check.interval.ms", "100", "log.initial.task.delay.ms", "0",
                "offsets.topic.num.partitions", "1", "transaction.state.log.num.partitions", "1",
                "share.coordinator.state.topic.num.partitions", "1", "log.cleaner.backoff.ms", "50"));
        settings.putAll(more);
        server = Server.startDevelopment(settings);
        admin = ClusterAdmin.open(client(Map.of()));
    }

    Map<String, String> client(Map<String, String> more) {
        var settings = new HashMap<>(Map.of("bootstrap.servers", server.bootstrapServers()));
        settings.putAll(more);
        return settings;
    }

    Map<String, String> as(String user, String password) {
        return Map.of("bootstrap.servers", saslAddress, "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "SCRAM-SHA-512", "sasl.jaas.config", "org.apache.kafka.common.security.scram"
                        + ".ScramLoginModule required username=\"" + user + "\" password=\"" + password + "\";");
    }

    /// Runs a command without a cluster.
    static Said offline(Object... words) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        int exit = Main.run(new Terminal(InputStream.nullInputStream(),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8), Map.of(), false, false, false),
                Stream.of(words).map(Object::toString).toList());
        return new Said(exit, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    Said say(Object... words) {
        return sayWith(client(Map.of()), words);
    }

    static Said sayWith(Map<String, String> client, Object... words) {
        var all = new ArrayList<>(List.of(words));
        client.forEach((key, value) -> all.addAll(List.of("-X", key + "=" + value)));
        return offline(all.toArray());
    }

    /// Runs a command that has to succeed.
    String run(Object... words) {
        Said said = say(words);
        assertEquals(0, said.exit(), said::toString);
        return said.out();
    }

    static Event event(String topic, int partition, long timestampMs, String key, String value) {
        return new Event(topic, partition, timestampMs, key.getBytes(StandardCharsets.UTF_8),
                value == null ? null : value.getBytes(StandardCharsets.UTF_8), List.of());
    }

    /// Writes the values into the first partition, each as its own key.
    void write(String topic, String... values) {
        try (Producer producer = Producer.open(client(Map.of()))) {
            for (String each : values) producer.send(event(topic, 0, Event.NOW, each, each)).join();
        }
    }

    /// All records of a topic, each as `partition@offset timestamp key=value`, sorted by partition.
    List<String> records(String topic, String isolation) {
        List<TopicPartition> partitions = admin.topics().partitions(topic);
        Map<TopicPartition, Long> ends = admin.offsets().at(partitions, AdminOffsets.LATEST);
        var found = new ArrayList<Received>();
        try (Consumer consumer = Consumer.open(client(Map.of("isolation.level", isolation)))) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            await("the end of " + topic, () -> {
                found.addAll(consumer.poll(Duration.ofMillis(10)));
                return partitions.stream().allMatch(each -> consumer.position(each) >= ends.get(each));
            });
        }
        return found.stream().sorted(Comparator.comparingInt(Received::partition)).map(it -> it.partition() + "@"
                + it.offset() + " " + it.timestampMs() + " " + text(it.key()) + "=" + text(it.value())).toList();
    }

    /// The committed values of a topic, each as `offset value`.
    List<String> values(String topic) {
        return records(topic, "read_committed").stream().map(it -> it.replaceAll("^\\d+@(\\d+) .*=", "$1 ")).toList();
    }

    private static String text(byte[] bytes) {
        return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
    }

    static List<Path> files(Path directory, String end) {
        while (true) {
            try (Stream<Path> all = Files.walk(directory)) {
                return all.filter(each -> each.toString().endsWith(end)).sorted().toList();
            } catch (IOException | UncheckedIOException e) {
                // A node may remove a file during the walk.
                if (!Files.isDirectory(directory)) return List.of();
            }
        }
    }

    /// The files below `directory` that have `text` in their path or in their contents.
    static List<Path> search(Path directory, String text) {
        while (true) {
            try {
                var found = new ArrayList<Path>();
                for (Path each : files(directory, "")) {
                    if (Files.isDirectory(each)) continue;
                    String contents = new String(Files.readAllBytes(each), StandardCharsets.ISO_8859_1);
                    if (contents.contains(text) || directory.relativize(each).toString().contains(text)) {
                        found.add(each);
                    }
                }
                return found;
            } catch (NoSuchFileException _) {
                // It may have been renamed, so the search begins again.
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /// Runs a backup without a key, whichever users other tests have added.
    void backUp(Object... words) {
        run(Stream.concat(Stream.of("backup", "create", "--allow-unencrypted"), Stream.of(words)).toArray());
    }

    static void await(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() < deadline, "timed out waiting for " + what);
            LockSupport.parkNanos(10_000_000);
        }
    }

    @Override
    public void close() {
        admin.close();
        server.close();
    }
}
