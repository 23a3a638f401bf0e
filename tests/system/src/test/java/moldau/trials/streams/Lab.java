package moldau.trials.streams;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import moldau.broker.metadata.Format;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Received;
import moldau.client.Sent;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.Committed;
import moldau.client.engine.admin.TopicSpec;
import moldau.streams.KafkaStreams;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeProcess;
import moldau.trials.kit.TestNode;

/// A node, and what an application on it is tried with: topics that are filled and read.
final class Lab implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(40);

    private final Path home;
    private final AutoCloseable node;
    private final String address;
    private final ClusterAdmin admin;
    private final Producer producer;

    private Lab(Path home, AutoCloseable node, String address) {
        this.home = home;
        this.node = node;
        this.address = address;
        this.admin = ClusterAdmin.open(Map.of("bootstrap.servers", address));
        this.producer = Producer.open(Map.of("bootstrap.servers", address, "linger.ms", "0"));
    }

    /// On a node of ours, in this process.
    static Lab ours(Path home) {
        return ours(home, Map.of());
    }

    /// The same, with settings of the node.
    static Lab ours(Path home, Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("group.initial.rebalance.delay.ms", "0");
        TestNode node = TestNode.alone(home, settings);
        return new Lab(home, node, node.bootstrap());
    }

    /// On a node of either make, which the test starts and ends.
    static Lab on(NodeProcess node, Path home) {
        return new Lab(home, () -> { }, node.bootstrap());
    }

    /// On a node of Apache Kafka.
    static Lab apaches(Path home) {
        NodeProcess node = lone(NodeProcess.Make.APACHE, home);
        return new Lab(home, node.start(), node.bootstrap());
    }

    /// A node that is a whole cluster, and has not been started.
    static NodeProcess lone(NodeProcess.Make make, Path home) {
        int[] ports = {FreePort.next(), FreePort.next()};
        return NodeProcess.both(make, 1, ports, home, Format.Quorum.None.FIXED, Map.of(
                "controller.quorum.voters", "1@127.0.0.1:" + ports[1],
                "offsets.topic.replication.factor", "1", "transaction.state.log.num.partitions", "4",
                "transaction.state.log.replication.factor", "1", "transaction.state.log.min.isr", "1"));
    }

    ClusterAdmin admin() {
        return admin;
    }

    String address() {
        return address;
    }

    void create(String topic, int partitions) {
        // Records of tests are decades old: retention would delete them half a minute after the start.
        admin.topics().create(new TopicSpec(topic, partitions, (short) 1, Map.of("retention.ms", "-1")), false);
    }

    /// Writes records `key=value@time`, to the partition of their key.
    void write(String topic, String... records) {
        List<CompletableFuture<Sent>> sent = new ArrayList<>();
        for (String each : records) {
            int equals = each.indexOf('=');
            int at = each.lastIndexOf('@');
            String value = each.substring(equals + 1, at < 0 ? each.length() : at);
            sent.add(producer.send(new Event(topic, Event.ANY,
                    at < 0 ? Event.NOW : Long.parseLong(each.substring(at + 1)),
                    each.substring(0, equals).getBytes(UTF_8), value.getBytes(UTF_8), List.of())));
        }
        for (CompletableFuture<Sent> each : sent) each.join();
    }

    /// Settings of an instance.
    ///
    /// @param instance names its state directory
    Properties settings(String application, String instance) {
        Properties settings = new Properties();
        settings.put("application.id", application);
        settings.put("bootstrap.servers", address());
        settings.put("state.dir", home.resolve("state-" + instance).toString());
        settings.put("commit.interval.ms", "100");
        settings.put("poll.ms", "20");
        settings.put("default.key.serde", "moldau.client.common.serialization.Serdes$StringSerde");
        settings.put("default.value.serde", "moldau.client.common.serialization.Serdes$StringSerde");
        settings.put("session.timeout.ms", "6000");
        settings.put("heartbeat.interval.ms", "200");
        return settings;
    }

    /// The first records of a topic as `key=value`, once there are so many.
    List<String> read(String topic, int count) {
        List<String> found = new ArrayList<>();
        for (Received each : readRaw(topic, count)) found.add(text(each.key()) + "=" + text(each.value()));
        return found;
    }

    /// All records of a topic of one partition that no transaction wrote to.
    List<String> readAll(String topic) {
        long end = admin.offsets().at(admin.topics().partitions(topic), AdminOffsets.LATEST).values().iterator().next();
        return read(topic, (int) end);
    }

    List<Received> readRaw(String topic, int count) {
        List<Received> found = new ArrayList<>();
        try (Consumer consumer = Consumer.open(Map.of(
                "bootstrap.servers", address(), "isolation.level", "read_committed"))) {
            List<TopicPartition> all = consumer.partitions(topic);
            consumer.assign(all);
            consumer.seekToBeginning(all);
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            while (found.size() < count) {
                if (System.nanoTime() > deadline) {
                    throw new AssertionError(found.size() + " of " + count + " records of " + topic);
                }
                found.addAll(consumer.poll(Duration.ofMillis(50)));
            }
        }
        return found;
    }

    /// Where a group goes on in partition 0 of a topic; -1 if it has committed nothing there.
    long committed(String group, String topic) {
        Committed at = admin.groupOffsets().committed(group).get(new TopicPartition(topic, 0));
        return at == null ? -1 : at.offset();
    }

    static String text(byte[] bytes) {
        return bytes == null ? null : new String(bytes, UTF_8);
    }

    static void until(String what, BooleanSupplier isSo) throws InterruptedException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!isSo.getAsBoolean()) {
            if (System.nanoTime() > deadline) throw new AssertionError("not " + what);
            Thread.sleep(5);
        }
    }

    static void untilRunning(KafkaStreams streams) throws InterruptedException {
        until("running", () -> streams.state() == KafkaStreams.State.RUNNING);
    }

    @Override
    public void close() throws Exception {
        producer.close();
        admin.close();
        node.close();
    }
}
