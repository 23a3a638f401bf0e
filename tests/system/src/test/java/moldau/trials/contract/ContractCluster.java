package moldau.trials.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.TestNode;

/// One node that can go away and come back, with clients that belong to neither side of a comparison.
public final class ContractCluster implements AutoCloseable {
    private static final Map<String, String> QUICK_GROUPS = Map.of("group.initial.rebalance.delay.ms", "0",
            "group.consumer.heartbeat.interval.ms", "100", "group.consumer.min.heartbeat.interval.ms", "100",
            "group.consumer.assignment.interval.ms", "0", "group.streams.initial.rebalance.delay.ms", "0",
            "group.streams.min.heartbeat.interval.ms", "200", "group.streams.heartbeat.interval.ms", "200",
            "group.streams.assignment.interval.ms", "0", "group.min.session.timeout.ms", "1000");

    private final Path directory;
    private final int port = FreePort.next();
    private final ClusterAdmin admin = ClusterAdmin.open(Map.of("bootstrap.servers", address()));
    private TestNode node;

    ContractCluster(Path directory) {
        this.directory = directory;
        start();
    }

    public String address() {
        return "127.0.0.1:" + port;
    }

    public void start() {
        var settings = new HashMap<>(QUICK_GROUPS);
        settings.putAll(Map.of("listeners", "PLAINTEXT://" + address() + ",CONTROLLER://127.0.0.1:" + (port + 1),
                "offsets.topic.num.partitions", "1", "transaction.state.log.num.partitions", "1",
                "share.coordinator.state.topic.num.partitions", "1", "auto.create.topics.enable", "false",
                "moldau.loops", "1"));
        // The node's threads must not be in the thread group of a program.
        node = CompletableFuture.supplyAsync(() -> TestNode.alone(directory, settings),
                Thread.ofPlatform().group(Thread.currentThread().getThreadGroup().getParent())::start).join();
    }

    public void stop() {
        if (node != null) node.close();
        node = null;
    }

    public void create(String topic, int partitions) {
        admin.topics().create(new TopicSpec(topic, partitions, (short) 1, Map.of()), false);
    }

    /// Writes records to partition 0 in one batch, each with its text as both key and value.
    public void write(String topic, String... texts) {
        try (Producer producer = Producer.open(Map.of("bootstrap.servers", address(), "linger.ms", "60000"))) {
            var sent = Stream.of(texts).map(each -> each.getBytes(UTF_8))
                    .map(each -> producer.send(new Event(topic, 0, System.currentTimeMillis(), each, each, List.of())))
                    .toList();
            producer.flush();
            sent.forEach(CompletableFuture::join);
        }
    }

    /// The group's offset in partition 0, or 0 if it has none.
    public long committed(String group, String topic) {
        var found = admin.groupOffsets().committed(group).get(new TopicPartition(topic, 0));
        return found == null ? 0 : found.offset();
    }

    /// The end offset of partition 0.
    public long end(String topic) {
        return admin.offsets().at(List.of(new TopicPartition(topic, 0)), AdminOffsets.LATEST).firstEntry().getValue();
    }

    @Override
    public void close() {
        admin.close();
        stop();
    }
}
