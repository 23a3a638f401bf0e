package moldau.server.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import moldau.base.Clock;
import moldau.base.audit.Actor;
import moldau.base.audit.AuditEntry;
import moldau.base.audit.AuditEntry.Activity;
import moldau.base.audit.Outcome;
import moldau.base.audit.Resource;
import org.junit.jupiter.api.Test;

/// The test takes the place of the writer's thread, and moves the clock.
class AuditLogTest {
    private static final Actor BOB = new Actor("User:bob", "10.0.0.7", "kafka", "SASL_SSL", "shop");

    private final List<AuditLine> lines = new ArrayList<>();
    private long nowMs;
    private boolean isDiskFull;
    private Runnable duringWrite = () -> { };

    private AuditLog log(boolean isRequired) {
        var sink = new AuditLog.Sink() {
            @Override
            public void append(byte[] bytes) throws IOException {
                duringWrite.run();
                if (isDiskFull) throw new IOException("No space left on device");
                new String(bytes, StandardCharsets.UTF_8).lines().map(AuditLine::parse).forEach(lines::add);
            }

            @Override
            public int batchBytesMax() {
                return 1 << 20;
            }

            @Override
            public void close() {}
        };
        var log = new AuditLog(sink, new Ocsf(1, "9.9"), new Clock() {
            @Override
            public long nowNanos() {
                return nowMs * 1_000_000;
            }

            @Override
            public long wallMs() {
                return 1_800_000_000_000L + nowMs;
            }
        }, isRequired);
        log.flush();
        assertEquals("Start", lines.removeFirst().operation());
        return log;
    }

    private static AuditEntry deletion(String topic) {
        return new AuditEntry(BOB, Activity.DELETE, "DeleteTopics", Resource.topic(topic), Outcome.SUCCESS);
    }

    private static AuditEntry refusal(String topic) {
        return new AuditEntry(BOB, Activity.READ, "Fetch", Resource.topic(topic), Outcome.denied("not authorized"));
    }

    @Test
    void aChangeIsAnApiActivityAndALoginAnAuthentication() {
        AuditLog log = log(false);

        log.record(deletion("orders"));
        log.record(AuditEntry.login(BOB, "PLAIN", Outcome.denied("wrong password")));
        log.flush();

        assertEquals("""
                {"time":1800000000000,"time_dt":"2027-01-15T08:00:00Z","category_uid":6,"class_uid":6003,\
                "class_name":"API Activity","activity_id":4,"activity_name":"Delete","type_uid":600304,\
                "severity_id":1,"status_id":1,"status":"Success","actor":{"user":{"name":"User:bob"},\
                "app_name":"shop"},"src_endpoint":{"ip":"10.0.0.7"},"dst_endpoint":{"name":"node-1",\
                "svc_name":"SASL_SSL"},"api":{"operation":"DeleteTopics","service":{"name":"kafka"}},\
                "resources":[{"type":"topic","name":"orders"}],"metadata":{"version":"1.3.0","log_name":"audit-1",\
                "profiles":["datetime"],"product":{"name":"Moldau","vendor_name":"Moldau","version":"9.9"}}}""",
                lines.getFirst().text());
        AuditLine login = lines.getLast();
        assertEquals(List.of("300201", "User:bob", "2", "denied", "PLAIN (wrong password)"), List.of(
                login.get("type_uid"), login.get("user", "name"), login.get("status_id"), login.outcome(),
                login.details()));
    }

    @Test
    void aClientThatKeepsReconnectingIsCounted() {
        AuditLog log = log(false);
        var script = new Actor("User:bob", "10.0.0.7", "rest-proxy", "", "curl");

        for (int i = 0; i < 100; i++) {
            log.record(AuditEntry.login(new Actor("User:bob", "10.0.0.7", "kafka", "SASL_SSL", "producer-" + i),
                    "PLAIN", Outcome.SUCCESS));
            log.record(new AuditEntry(script, Activity.WRITE, "POST", Resource.topic("orders"), Outcome.SUCCESS));
        }
        log.flush();
        assertEquals(Repeats.SINGLE_MAX + 1, lines.size());

        lines.clear();
        nowMs += 3_600_000;
        log.flush();
        assertEquals(List.of("90", "99"), lines.stream().map(each -> each.get("count")).toList());
    }

    @Test
    void aNameStaysTextOnOneLineAndAVeryLongOneIsCut() {
        AuditLog log = log(false);
        String name = "a\"}\n{\"time\":1}\u2028\u001b[2J\u202e\ud83d\ude00\ud800";

        log.record(deletion(name));
        log.record(deletion("x".repeat(30_000)));
        log.flush();

        assertEquals(List.of(name, "x".repeat(AuditLog.TEXT_CHARS_MAX) + "…"),
                lines.stream().map(each -> each.get("resources", "name")).toList());
        assertTrue(lines.getFirst().text().chars().allMatch(each -> each >= ' ' && each < 0x7f));
    }

    @Test
    void entriesOutlastAFailureOfTheDiskWhileChangesAreRefused() {
        AuditLog log = log(true);
        isDiskFull = true;

        log.record(deletion("orders"));
        assertFalse(log.flush());
        assertTrue(log.refusesChanges());
        assertEquals("No space left on device", log.health().failure());
        isDiskFull = false;
        log.flush();

        assertEquals(List.of("DeleteTopics"), lines.stream().map(AuditLine::operation).toList());
        assertFalse(log.refusesChanges());
        assertEquals(0, log.health().lost());
    }

    @Test
    void withoutTheSettingAFailureRefusesNothing() {
        AuditLog log = log(false);
        isDiskFull = true;

        log.record(deletion("orders"));
        log.flush();

        assertFalse(log.refusesChanges());
    }

    @Test
    void aWriteThatHangsCountsAsAFailure() {
        AuditLog log = log(true);
        var refuses = new ArrayList<Boolean>();
        duringWrite = () -> {
            refuses.add(log.refusesChanges());
            nowMs += AuditLog.STALL_MS;
            refuses.add(log.refusesChanges());
        };

        log.record(deletion("orders"));
        log.flush();

        assertEquals(List.of(false, true), refuses);
        assertFalse(log.refusesChanges());
    }

    @Test
    void aFloodOfRefusalsIsCountedAndNeitherLosesNorStopsAChange() {
        AuditLog log = log(true);
        int flood = 5_000;

        for (int i = 0; i < flood; i++) log.record(refusal(i + "x".repeat(2_000)));
        log.record(deletion("orders"));
        assertFalse(log.refusesChanges());
        log.flush();

        long lost = log.health().lost();
        assertTrue(lost > 0 && log.health().hasLostLately());
        assertEquals(flood, lost + lines.stream().filter(each -> each.operation().equals("Fetch")).count());
        assertEquals("DeleteTopics", lines.get(lines.size() - 2).operation());
        assertEquals(Long.toString(lost), lines.getLast().get("resources", "data", "entries"));
        nowMs += 3_600_000;
        assertFalse(log.health().hasLostLately());
    }

    @Test
    void aLostChangeStopsChangesUntilTheQueueHasRoomAgain() {
        AuditLog log = log(true);

        while (log.health().lost() == 0) log.record(deletion("x".repeat(2_000)));
        assertTrue(log.refusesChanges());
        log.flush();

        assertNull(log.health().failure());
    }

    @Test
    void equalFailuresShareAnEntryButEqualChangesDoNot() {
        AuditLog log = log(false);

        for (int i = 0; i < 25; i++) List.of(refusal("orders"), deletion("orders")).forEach(log::record);
        log.flush();
        nowMs += Repeats.PERIOD_MS;
        log.flush();

        assertEquals(25 + Repeats.SINGLE_MAX + 1, lines.size());
        assertEquals(List.of("Fetch", "15"), List.of(lines.getLast().operation(), lines.getLast().get("count")));
    }

    /// How many actions the lines stand for.
    private long counted() {
        return lines.stream().mapToLong(it -> it.get("count").isEmpty() ? 1 : Long.parseLong(it.get("count"))).sum();
    }

    /// Kafka's clients number their ids, so even one wrong password looks different each time.
    @Test
    void aFloodOfDifferentFailedLoginsTakesFewLinesAndHidesNoOtherAddress() {
        AuditLog log = log(false);

        for (int i = 0; i < 3_000; i++) {
            var guest = new Actor("User:" + i, "10.0.0.9", "kafka", "SASL_SSL", "adminclient-" + i);
            log.record(AuditEntry.login(guest, "PLAIN", Outcome.denied("wrong password")));
            log.record(new AuditEntry(guest.withPrincipal(""), Activity.ACCESS, "GET /" + i, Resource.CLUSTER,
                    Outcome.denied("")));
        }
        log.record(AuditEntry.login(BOB, "PLAIN", Outcome.denied("wrong password")));
        log.flush();
        assertEquals("User:bob", lines.getLast().user());
        nowMs += Repeats.PERIOD_MS;
        log.flush();

        assertTrue(lines.size() < 50, lines.size() + " lines");
        assertEquals(6_001, counted());
        assertEquals(List.of("unknown", "10.0.0.9"), List.of(lines.getLast().user(), lines.getLast().from()));
    }

    @Test
    void theCommitsOfAMirrorTakeFewLinesAnHourAndHideNoReset() {
        AuditLog log = log(false);
        var mirror = new Actor("User:node", "10.0.0.1", "kafka", "BROKERS", "broker-1-mirrors");
        int groups = 1_100;
        int rounds = 20;

        for (int round = 0; round < rounds; round++, nowMs += 180_000) {
            for (int i = 0; i < groups; i++) {
                log.record(commit(mirror, i % 2 == 0 ? "OffsetCommit" : "AlterShareGroupOffsets", i, round));
            }
            log.flush();
        }
        log.record(commit(BOB, "OffsetCommit", 0, 0));
        log.flush();

        assertEquals(groups * (Repeats.SINGLE_MAX + 1) + 1, lines.size());
        assertEquals(groups * rounds + 1, counted());
        assertEquals(1, lines.stream().filter(each -> each.user().equals("User:bob")).count());
    }

    private static AuditEntry commit(Actor actor, String operation, int group, int offset) {
        return new AuditEntry(actor, Activity.UPDATE, operation,
                Resource.group("group-" + group).with("topic", "orders").with("offsets", "0:" + offset),
                Outcome.SUCCESS);
    }

    @Test
    void aRequestCannotHideItsChangeBehindManyThatFail() {
        AuditLog log = log(true);

        for (int i = 0; log.health().lost() == 0; i++) {
            log.record(new AuditEntry(BOB, Activity.DELETE, "DeleteTopics", Resource.topic(i + "x".repeat(2_000)),
                    Outcome.failure("no such topic")));
        }
        log.record(deletion("y".repeat(2_040)));
        assertFalse(log.refusesChanges());
        log.flush();

        assertEquals(1, lines.stream().filter(AuditLine::isSuccess).count());
    }
}
