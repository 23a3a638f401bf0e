package moldau.trials.tools;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import moldau.base.failure.Exit;
import moldau.broker.metadata.Format;
import moldau.cli.Main;
import moldau.cli.terminal.Terminal;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.client.engine.stored.TimeLookup;
import moldau.client.net.Wait;
import moldau.status.OffsetPlan;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Searches, queries, trims and resets of groups go by time only as far as Apache Kafka's lookup can be trusted.
@Tag("long")
@Tag("services")
class SearchInApacheTest {
    private static final TopicPartition EVENTS = new TopicPartition("events", 0);
    /// Two such values fill a segment.
    private static final byte[] VALUE = "x".repeat(400_000).getBytes(UTF_8);

    @Test
    void aDeletedRecordWithALateTimeHidesNoOthers(@TempDir Path home) {
        int[] ports = {FreePort.next(), FreePort.next()};
        long nowMs = System.currentTimeMillis();
        try (NodeProcess apache = NodeProcess.both(NodeProcess.Make.APACHE, 1, ports, home, Format.Quorum.None.FIXED,
                Map.of())
                        .with("controller.quorum.voters", "1@127.0.0.1:" + ports[1])
                        .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                        .with("allow.everyone.if.no.acl.found", "true").start();
                ClusterAdmin admin = ClusterAdmin.open(Map.of("bootstrap.servers", apache.bootstrap()))) {
            admin.topics().create(new TopicSpec("events", 1, (short) 1, Map.of("segment.bytes", "1048576")), false);
            try (Producer producer = Producer.open(Map.of("bootstrap.servers", apache.bootstrap()))) {
                for (long timeMs : List.of(nowMs + 1_000, nowMs - 60_000, nowMs)) {
                    producer.send(new Event("events", 0, timeMs, null, VALUE, List.of()));
                    producer.flush();
                }
            }
            admin.offsets().deleteRecords(Map.of(EVENTS, 1L)).await().all();
            assertEquals(Map.of(EVENTS, -1L), admin.offsets().at(List.of(EVENTS), nowMs), "the broker misses offset 2");

            String where = "_timestamp >= '" + Instant.ofEpochMilli(nowMs) + "'";
            assertEquals(List.of("2"),
                    run(apache, "consume", "events", "--from-beginning", "--exit", "--where", where, "-f", "%o\\n"));
            assertEquals(List.of("_offset", "2"),
                    run(apache, "sql", "select _offset from events where " + where, "-o", "csv"));
            assertEquals(Map.of(EVENTS, -1L), TimeLookup.firstOffsets(admin, Map.of(EVENTS, nowMs + 1_001)));

            assertEquals(List.of("2"), run(apache, "consume", "events", "-o", "@" + nowMs, "--exit", "-f", "%o\\n"));
            var reset = new OffsetPlan(admin, "late", false).move(List.of(EVENTS), new OffsetPlan.Target.Time(nowMs));
            assertEquals(Map.of(EVENTS, 2L), reset.planned());
            assertEquals("events 0 1 2", plannedTrim(apache, nowMs));
            assertEquals("events 0 1 3", plannedTrim(apache, nowMs + 1), "only the deleted record is so recent");
            assertEquals(List.of("topic events has no records before that point"),
                    run(apache, "topic", "trim", "events", "--before", "@1969-12-31T23:59:59.999Z", "--yes"));

            allowOnlyDeleting(apache);
            run(Exit.FAILED, apache, "topic", "trim", "events", "--before", "@" + nowMs, "--yes");
            assertEquals(Map.of(EVENTS, 1L), admin.offsets().at(List.of(EVENTS), AdminOffsets.EARLIEST));
            run(apache, "topic", "trim", "events", "--before", "@" + (nowMs + 1_001), "--yes");
            assertEquals(Map.of(EVENTS, 3L), admin.offsets().at(List.of(EVENTS), AdminOffsets.EARLIEST));
        }
    }

    private static String plannedTrim(NodeProcess broker, long timeMs) {
        return run(broker, "topic", "trim", "events", "--before", "@" + timeMs, "--dry-run").getLast()
                .replaceAll(" +", " ");
    }

    private static void allowOnlyDeleting(NodeProcess broker) {
        run(broker, "acl", "grant", "ANONYMOUS", "delete", "topic", "events");
        assertTrue(Wait.inRealTime().upTo(30_000).until(() -> run(broker, "acl", "ls").toString().contains("events")));
    }

    private static List<String> run(NodeProcess broker, String... words) {
        return run(Exit.OK, broker, words);
    }

    private static List<String> run(int status, NodeProcess broker, String... words) {
        var out = new ByteArrayOutputStream();
        var terminal = new Terminal(InputStream.nullInputStream(), new PrintStream(out, true, UTF_8), System.err,
                Map.of("MOLDAU_BROKERS", broker.bootstrap()), false, false, false);
        assertEquals(status, Main.run(terminal, List.of(words)));
        return out.toString(UTF_8).lines().toList();
    }
}
