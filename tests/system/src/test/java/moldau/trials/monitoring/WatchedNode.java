package moldau.trials.monitoring;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.server.Server;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeLoops;

/// A server with something to tell: a topic of ten old records, and a group with a member that has read four, of which
/// the node had warned when it ran last.
final class WatchedNode implements AutoCloseable {
    private final Server server;
    private final Consumer member;

    WatchedNode(Path data) throws IOException {
        // The node reads it once, at its first look, which may come before the start has returned.
        Files.createDirectories(data);
        Files.writeString(data.resolve("moldau.warnings"), "group-falls-behind -1 0 readers Behind\n");
        server = Server.startDevelopment(Map.of("log.dirs", data.toString(), "offsets.topic.num.partitions", "1",
                "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:" + FreePort.next(),
                "moldau.http.listeners", "http://127.0.0.1:0", "moldau.loops", "" + NodeLoops.COUNT));
        var connection = Map.of("bootstrap.servers", server.bootstrapServers());
        try (ClusterAdmin admin = ClusterAdmin.open(connection); Producer producer = Producer.open(connection)) {
            admin.topics().create(new TopicSpec("clicks", 1, (short) 1, Map.of()), false);
            for (int i = 0; i < 10; i++) {
                producer.send(new Event("clicks", 0, System.currentTimeMillis() - 3_600_000, null, new byte[9],
                        List.of()));
            }
            producer.flush();
            admin.groupOffsets().commit("readers", Map.of(new TopicPartition("clicks", 0), 4L));
        }
        member = Consumer.open(Map.of("bootstrap.servers", server.bootstrapServers(), "group.id", "readers",
                "enable.auto.commit", "false"));
        member.subscribe(List.of("clicks"));
        while (member.poll(Duration.ofMillis(100)).isEmpty()) {
            // The group gives out its partition first.
        }
    }

    URI address() {
        return URI.create(server.consoleAddress().orElseThrow());
    }

    /// Once the node has had a look at itself.
    String metrics() throws IOException, InterruptedException {
        while (true) {
            String told = get(address().resolve("/metrics"));
            if (told.contains("moldau_warning{") && told.contains("kafka_consumergroup_lag_seconds{")
                    && told.contains("kafka_consumergroup_members{consumergroup=\"readers\"} 1")) return told;
            Thread.sleep(500);
        }
    }

    static String get(URI address) throws IOException {
        try (var in = address.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() {
        member.close();
        server.close();
    }
}
