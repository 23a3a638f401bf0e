package moldau.server.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.LongFunction;
import moldau.broker.share.QueueRoom.Shortage;
import moldau.server.watch.Observation.DiskRoom;
import moldau.server.watch.Observation.MissingReplicas;
import moldau.state.share.QueueLimit;
import moldau.status.GroupSurvey.AllGroupStats;
import moldau.status.GroupSurvey.GroupStats;
import moldau.status.LagTotal;
import moldau.status.Warning;
import org.junit.jupiter.api.Test;

/// Hours in the life of a cluster, and what its nodes tell.
class WarningsTest {
    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;
    private static final long GB = 1_000_000_000;

    /// As `minute node event id`.
    private final List<String> told = new ArrayList<>();
    private final List<String> texts = new ArrayList<>();

    private final class Watcher {
        final int id;
        final Findings findings;
        final OpenWarnings warnings;

        Watcher(int id, List<Warning> open, long nowMs) {
            this.id = id;
            this.findings = new Findings(id, 12);
            this.warnings = new OpenWarnings(id, open, nowMs);
        }

        void look(Observation seen) {
            for (Notice each : warnings.next(findings.of(seen, warnings.openIds()), seen.inCharge(), seen.atMs())) {
                told.add(seen.atMs() / MINUTE + " " + id + (each.isEnd() ? " end " : " begin ") + each.warning().id());
                texts.add(each.text());
            }
        }
    }

    private Watcher watcher(int id) {
        return new Watcher(id, List.of(), 0);
    }

    private static void live(long fromMs, long toMs, LongFunction<Observation> life, Watcher... nodes) {
        for (long at = fromMs; at < toMs; at += 10_000) for (Watcher each : nodes) each.look(life.apply(at));
    }

    private static Observation group(long atMs, long lag, long behindMs, long leftMs) {
        return group(atMs, new LagTotal(lag, false, 0, behindMs, false, leftMs));
    }

    private static Observation partlyKnownGroup(long atMs, long knownLag) {
        return group(atMs, new LagTotal(knownLag, true, 0, HOUR, true, -1));
    }

    private static Observation group(long atMs, LagTotal total) {
        return new Observation(atMs, 1, null, new AllGroupStats(List.of(GroupStats.of("g", true, total, 1)), true),
                List.of(), Map.of(), List.of());
    }

    private static Observation missing(long atMs, int inCharge, int partitions) {
        return new Observation(atMs, inCharge, new MissingReplicas(partitions, 0, new TreeSet<>(List.of(3))),
                AllGroupStats.NONE, List.of(), Map.of(), List.of());
    }

    private static Observation disk(long atMs, long freeBytes) {
        return new Observation(atMs, 1, null, AllGroupStats.NONE, List.of(new DiskRoom(2, "/d", freeBytes, 500 * GB)),
                Map.of(), List.of());
    }

    @Test
    void aGroupThatFallsBehindIsToldOnceAndEndsWhenItHasCaughtUp() {
        live(0, HOUR, at -> {
            long behindMs = at < 20 * MINUTE ? at / 2 : Math.max(0, 30 * MINUTE - at);
            return group(at, behindMs / 10, behindMs, -1);
        }, watcher(1), watcher(2), watcher(3));

        assertEquals(List.of("3 1 begin group-falls-behind/g", "26 1 end group-falls-behind/g"), told);
    }

    @Test
    void aPartitionThatBecomesUnknownEndsNoWarningAndLeavesNoSum() {
        Watcher node = watcher(1);
        live(0, HOUR, at -> at < 10 * MINUTE ? group(at, HOUR + at, HOUR, -1) : partlyKnownGroup(at, HOUR - at), node);

        assertEquals(List.of("1 1 begin group-falls-behind/g"), told);
        assertEquals(1, node.warnings.holding().size());
        assertEquals(-1, partlyKnownGroup(0, 7).groups().all().getFirst().lag());
    }

    @Test
    void anUnknownPartitionHidesNoGrowthAndItsReturnIsNone() {
        live(0, HOUR, at -> at < 10 * MINUTE ? partlyKnownGroup(at, 5) : group(at, 5_000, HOUR, -1), watcher(1));
        assertEquals(List.of(), told);

        live(0, HOUR, at -> partlyKnownGroup(at, at), watcher(1));
        assertTrue(texts.getFirst().contains("with a lag of at least "), texts.getFirst());
    }

    @Test
    void whoKeepsUpWithATopicThatKeepsLittleOrCatchesUpIsNoWarning() {
        live(0, HOUR, at -> group(at, at % 7, 2_000, 10 * MINUTE), watcher(1));
        live(0, HOUR, at -> group(at, 10 * HOUR - at, 10 * HOUR - at, HOUR + at), watcher(1));

        assertEquals(List.of(), told);
    }

    @Test
    void retentionIsToldHoursAheadAndWhatIsUnknownEndsNothing() {
        Watcher node = watcher(1);
        live(0, 2 * HOUR, at -> group(at, 5, 100 * HOUR + at, 7 * HOUR - at), node);
        live(2 * HOUR, 3 * HOUR,
                at -> new Observation(at, 1, null, AllGroupStats.UNKNOWN, List.of(), Map.of(), List.of()), node);

        assertEquals(List.of("61 1 begin retention-overtakes/g"), told);
        assertEquals(node.warnings.open(), node.warnings.holding());
        assertTrue(texts.getFirst().contains("in 5 h."), texts.getFirst());
    }

    @Test
    void aRestartOfABrokerIsNoWarningAndOneThatComesAndGoesIsOne() {
        live(0, HOUR, at -> missing(at, 1, at < 40_000 || at > 10 * MINUTE && at < 40 * MINUTE
                && at / (2 * MINUTE) % 2 == 1 ? 4 : 0), watcher(1), watcher(2));

        assertEquals(List.of("11 1 begin replicas-missing", "44 1 end replicas-missing"), told);
    }

    @Test
    void theNextBrokerInChargeTellsWhatOneThatWasKilledCouldNotAndNothingElse() {
        Watcher first = watcher(1);
        Watcher second = watcher(2);
        Watcher third = watcher(3);
        live(0, MINUTE, at -> missing(at, 1, 4), first, second, third);
        live(MINUTE, MINUTE + 10_000, at -> missing(at, 1, 4), second, third);
        live(MINUTE + 10_000, 10 * MINUTE, at -> missing(at, 2, 4), second, third);
        live(10 * MINUTE, HOUR, at -> missing(at, 3, at < 20 * MINUTE ? 4 : 0), third);

        assertEquals(List.of("1 2 begin replicas-missing", "24 3 end replicas-missing"), told);
    }

    @Test
    void aDiskThatFillsIsToldByItsNodeAlsoAcrossARestart() {
        LongFunction<Observation> filling = at -> disk(at, 130 * GB - Math.min(at, 3 * HOUR) * 10 * GB / HOUR);
        Watcher owner = watcher(2);
        Watcher other = watcher(1);
        live(0, 2 * HOUR, filling, owner, other);
        assertEquals("The disk of node 2 will be full in 11 h", other.warnings.holding().getFirst().title());
        live(2 * HOUR, 4 * HOUR, filling, new Watcher(2, owner.warnings.open(), 2 * HOUR), other);

        assertEquals(List.of("60 2 begin disk-fills/2//d", "190 2 end disk-fills/2//d"), told);
    }

    @Test
    void roomThatRetentionGivesBackByLeapsIsNoWarningButAFullDiskIsAtOnce() {
        live(0, 5 * HOUR, at -> disk(at, 30 * GB - at % (5 * MINUTE) * GB / (5 * MINUTE)), watcher(2));
        // Nor is a download just after the start.
        live(0, HOUR, at -> disk(at, (at < 5 * MINUTE ? 76 : 74) * GB), watcher(2));
        assertEquals(List.of(), told);

        watcher(2).look(disk(0, 0));
        assertTrue(texts.getFirst().startsWith("The disk of node 2 is full. 0 B of 500 GB"), texts.getFirst());
    }

    @Test
    void aDiskThatHasRoomAgainIsNotShownAsFullWhileItsTrendIsUnknown() {
        Watcher node = watcher(2);
        node.look(disk(0, 0));
        assertEquals(1, node.warnings.holding().size());

        node.look(disk(1_000, 100 * GB));
        assertEquals(List.of(), node.warnings.holding());
    }

    @Test
    void aQueueThatStaysAtALimitIsToldOnceForItsGroup() {
        var full = List.of(new Shortage("workers", "jobs-1", QueueLimit.MEMORY),
                new Shortage("workers", "jobs-0", QueueLimit.MEMORY));
        live(0, HOUR, at -> new Observation(at, 1, null, AllGroupStats.NONE, List.of(), Map.of(),
                at == 0 || at >= 10 * MINUTE && at < 30 * MINUTE ? full : List.of()), watcher(2));

        assertEquals(List.of("11 2 begin queue-at-limit/2/workers", "34 2 end queue-at-limit/2/workers"), told);
        assertTrue(texts.getFirst().contains("in jobs-0 and 1 other partition on node 2"), texts.getFirst());
        assertTrue(texts.getFirst().contains("moldau.share.memory.bytes"), texts.getFirst());
    }

    @Test
    void aCertificateIsToldTwoWeeksAhead() {
        live(0, HOUR, at -> new Observation(at, 1, null, AllGroupStats.NONE, List.of(),
                Map.of("SSL", at < 30 * MINUTE ? (14 * 24 * HOUR + 10 * MINUTE - at) / 1_000 : 9_000_000),
                List.of()), watcher(2));

        assertEquals(List.of("10 2 begin certificate-ends/2/SSL", "34 2 end certificate-ends/2/SSL"), told);
    }
}
