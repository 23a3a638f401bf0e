package moldau.server.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import moldau.base.os.OsWorld;
import moldau.broker.Node;
import moldau.broker.config.NodeSettings;
import moldau.broker.config.SettingsRefused;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.history.HistorySample;
import moldau.history.Measure;
import moldau.history.Measured;
import moldau.history.NodeHistory;
import moldau.server.client.NodeConnection;
import moldau.status.Warning;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A real node, whose watch is told what time it is.
@Timeout(120)
class NodeWatchTest {
    private static final long STEP = NodeHistory.STEP_MS;
    private static final long HOUR = 3_600_000;
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @TempDir
    Path data;

    private NodeSettings settings(Map<String, String> more) {
        var all = new HashMap<>(Map.of("log.dirs", data.toString(), "offsets.topic.num.partitions", "1",
                "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0"));
        all.putAll(more);
        return ((NodeSettings.Read.Good) NodeSettings.development(all)).node();
    }

    @Test
    void remembersAndTellsAnAddressAndATopicOnceAcrossARestart() throws Exception {
        BlockingQueue<String> posted = new LinkedBlockingQueue<>();
        var tries = new AtomicInteger();
        HttpServer chat = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/hook", call -> {
            String body = new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            boolean isAway = tries.getAndIncrement() == 0;
            call.sendResponseHeaders(isAway ? 503 : 204, -1);
            if (!isAway) posted.add(body);
        });
        chat.start();
        try (var world = new OsWorld(OsWorld.Options.standard())) {
            Node node = Node.start(world, settings(Map.of("moldau.warnings.topic", "warnings",
                    "moldau.warnings.off", "disk-fills,group-falls-behind:test-*",
                    // The receiver is its own proxy, so that nobody looks up the name, which has an underscore.
                    "moldau.warnings.url", "http://team_chat:8065/hook",
                    "moldau.warnings.proxy", "http://127.0.0.1:" + chat.getAddress().getPort())), "");
            try {
                watch(node, posted);
            } finally {
                node.stop();
            }
        } finally {
            chat.stop(0);
        }
    }

    private void watch(Node node, BlockingQueue<String> posted) throws Exception {
        var connection = Map.of("bootstrap.servers", node.listeners().stream().filter(each -> !each.controller())
                .findFirst().orElseThrow().bound().toString());
        long began = System.currentTimeMillis() / STEP * STEP;
        long now = began;
        try (ClusterAdmin admin = ClusterAdmin.open(connection); Producer producer = Producer.open(connection);
                Consumer consumer = Consumer.open(connection)) {
            admin.topics().create(new TopicSpec("orders", 1, (short) 1, Map.of()), false);
            for (String each : List.of("bill \"ing\"", "test-1")) admin.groupOffsets().commit(each, Map.of(ORDERS, 0L));
            String begin;
            int written = 0;
            try (var own = new NodeConnection(() -> connection); var watch = new NodeWatch(node, own)) {
                for (; watch.memory().warnings().get().isEmpty(); now += STEP, written += 20) {
                    for (int i = 0; i < 20; i++) producer.send(new Event("orders", 0, began - HOUR, null, null,
                            List.of()));
                    producer.flush();
                    watch.look(now);
                }
                assertEquals(List.of("bill \"ing\""),
                        watch.memory().warnings().get().stream().map(Warning::subject).toList());
                begin = posted.take();
                assertTrue(begin.startsWith("{\"text\":\"Group bill \\\"ing\\\" is falling behind. It is 6"),
                        begin);
                assertEquals(List.of(begin), read(consumer, admin, 1));
            }
            assertEquals(Files.getPosixFilePermissions(data.resolve("meta.properties")),
                    Files.getPosixFilePermissions(data.resolve(NodeHistory.FILE)));
            HistorySample last = new NodeHistory(data).all(now - 2 * STEP, now - STEP, now).samples().getFirst();
            assertEquals(2, last.get(Measured.topic("orders"), Measure.RECORDS_IN));
            assertEquals(written, last.get(Measured.group("test-1"), Measure.LAG));
            assertTrue(last.get(Measured.NODE, Measure.WRITE_MS) > 0);
            assertEquals(0, last.get(Measured.group("test-1"), Measure.RECORDS_READ));

            try (var own = new NodeConnection(() -> connection); var again = new NodeWatch(node, own)) {
                again.look(now);
                again.look(now += STEP);
                admin.groupOffsets().commit("bill \"ing\"", Map.of(ORDERS, (long) written));
                while (Files.exists(data.resolve(WarningsFile.NAME))) again.look(now += 10 * STEP);
                String end = posted.take();
                assertTrue(end.contains("\"event\":\"end\",\"id\":\"group-falls-behind/bill \\\"ing\\\"\""), end);
                assertEquals(List.of(begin, end), read(consumer, admin, 2));

                // Who keeps up costs no reading, which would find the hour that this record claims to be old.
                producer.send(new Event("orders", 0, began - HOUR, null, null, List.of())).get();
                again.look(now += STEP);
                again.look(now += STEP);
                double behindMs = again.memory().history().all(now - STEP, now, now).samples().getFirst()
                        .get(Measured.group("bill \"ing\""), Measure.BEHIND_MS);
                assertTrue(behindMs < HOUR / 2, behindMs + " ms");
            }
        }
    }

    private static List<String> read(Consumer consumer, ClusterAdmin admin, int count) throws InterruptedException {
        while (admin.topics().list().stream().noneMatch(each -> each.name().equals("warnings"))) Thread.sleep(10);
        var partition = new TopicPartition("warnings", 0);
        consumer.assign(List.of(partition));
        consumer.seek(partition, 0);
        var all = new ArrayList<String>();
        while (all.size() < count) {
            consumer.poll(Duration.ofMillis(100)).forEach(each -> all.add(new String(each.value(),
                    StandardCharsets.UTF_8)));
        }
        return all;
    }

    @Test
    void settingsThatWouldLoseWarningsAreRefusedWithoutShowingASecret() {
        Map.of("url", "chat.example/secret", "topic", "a secret", "off", "disk-full").forEach((key, value) -> {
            String said = assertThrows(SettingsRefused.class,
                    () -> NodeWatch.check(settings(Map.of("moldau.warnings." + key, value)))).getMessage();
            assertTrue(said.startsWith("moldau.warnings." + key), said);
            assertFalse(said.contains("/secret"), said);
        });
    }
}
