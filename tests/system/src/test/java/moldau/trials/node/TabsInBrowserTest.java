package moldau.trials.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// More topic pages than a browser has connections, in Chromium with its back-forward cache, and what those pages show.
/// With `-Dconsole.timed=true`, thirty pages are opened in turn and ten at once, and their times are printed. Ten
/// trivial pages are timed too, which shows how much of that the machine and the browser take.
@Tag("long")
@Tag("slow")
@Tag("browser")
class TabsInBrowserTest {
    private static final boolean IS_TIMED = Boolean.getBoolean("console.timed");
    private static final int TOPICS = IS_TIMED ? 30 : 7;
    private static final long NANOSECONDS = 1_767_225_600_123_456_789L;

    @TempDir
    Path home;

    @Test
    void allPagesShareOneStream() throws Exception {
        String address = "http://127.0.0.1:" + FreePort.next();
        try (var node = NodeProcess.in(home).withJvmOption("-Xmx512m").start("moldau.http.listeners=" + address)) {
            fill(Map.of("bootstrap.servers", node.bootstrap()));

            Browser.walk(home, "tabs.mjs", address, "" + TOPICS, "" + IS_TIMED);

            System.out.print(Files.readString(home.resolve("tabs.mjs.txt")));
            assertEquals(List.of(), node.latestErrors());
        }
    }

    private static void fill(Map<String, String> connection) {
        try (var admin = ClusterAdmin.open(connection); var producer = Producer.open(connection)) {
            for (int i = 0; i < TOPICS; i++) {
                admin.topics().create(new TopicSpec("t" + i, 1, (short) 1, Map.of()), false);
                producer.send(Event.of("t" + i, null, ("first of t" + i).getBytes(UTF_8))).join();
            }
            admin.topics().create(new TopicSpec("long", 1, (short) 1, Map.of()), false);
            admin.topics().create(new TopicSpec("odd", 1, (short) 1,
                    Map.of("message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE))), false);
            producer.send(new Event("odd", 0, NANOSECONDS, ByteBuffer.allocate(8).putLong(4711).array(),
                    "{\"order\":{\"items\":[{\"sizes\":[[\"green-tea\"]]}]}}".getBytes(UTF_8), List.of())).join();
            admin.groupOffsets().commit("billing", Map.of(new TopicPartition("odd", 0), 0L));
        }
    }
}
