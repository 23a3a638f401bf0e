package moldau.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.TreeMap;
import moldau.base.sim.SimDisk;
import moldau.log.tier.TierMap;
import moldau.wire.Uuid;
import moldau.wire.batch.Head;
import org.junit.jupiter.api.Test;

/// A tiered log keeps its start offset through restarts, moves and a node's time as Apache Kafka.
final class TieredLogStartTest extends TieredLogFixture {
    @Test
    void theStartAndTheEpochsOutliveARestartAndAMoveToAnotherDirectory() {
        fill();
        log.raiseStart(2);
        tend();
        long local = log.startOffset();
        Written.close(log);
        log = Written.reopened(disk, TIERED, new OpeningHints(true, 30, log.tier().deletedBefore(), 30, nowMs));
        SimDisk other = Written.disk();
        Log copy = Written.used(other, Succession.create(other, LogName.future(Written.PARTITION, Uuid.ONE), log,
                nowMs));
        copy.truncateFully(local, nowMs);
        while (copy.endOffset() < 30) {
            copy.appendAsFollower(Written.bytes(log.read(copy.endOffset(), 1000, true, 30)), 0, nowMs);
            copy.write();
        }
        Succession.complete(copy, log);
        for (Log each : List.of(log, copy)) {
            assertEquals(List.of(2L, local), List.of(each.earliestOffset(), each.startOffset()));
            assertEquals(0, each.epochAt(2));
        }
    }

    @Test
    void retentionDoesNotCountAPartlyCopiedSegmentTwice() {
        fill();
        long all = log.tier().uncopied(true).bytes();
        long afterFirst = all - log.segments.first().size(log.bench());
        long second = log.segments.get(1).baseOffset;
        assertEquals(all, log.tier().onlyLocalBytes());

        for (long copiedEnd : List.of(second - 1, second)) {
            log.tier().copiedEnd(copiedEnd);
            assertEquals(afterFirst, log.tier().onlyLocalBytes());
        }
    }

    @Test
    void aStartIsConfirmedOnlyWhenItSurvivesACrash() {
        fill();
        tend();
        log.raiseStart(2);
        assertEquals(0, log.tier().confirmedStart());
        assertTrue(log.wantsFlush(nowMs));
        Written.flush(log);
        assertEquals(2, log.tier().confirmedStart());
        assertEquals(2, Written.reopened(disk, TIERED, OpeningHints.unclean(nowMs)).earliestOffset());
    }

    @Test
    void aLogThatIsNoLongerTieredConfirmsAStartOnlyWhenItsFileHasIt() {
        fill();
        tend();
        log.settings(TIERED.withTiering(Tiering.OFF));
        long start = log.startOffset() + 1;
        log.raiseStart(start);
        assertEquals(0, log.tier().confirmedStart());
        Written.flush(log);
        assertEquals(start, log.tier().confirmedStart());
    }

    @Test
    void whatApacheKafkaLeavesInTheCheckpointNeitherRaisesNorLowersTheStart() {
        fill();
        log.raiseStart(2);
        tend();
        List<String> before = committed();
        restart(-1);
        assertEquals(2, log.earliestOffset());

        // It followed another Apache broker, whose disk begins later than its own.
        restart(log.startOffset() + 1);
        assertEquals(2, log.earliestOffset());
        tend();
        assertEquals(before, committed());
    }

    @Test
    void aCheckpointOfApacheKafkaIsStillIgnoredWhenTheDiskHasMovedPastIt() {
        fill();
        tend();
        long apaches = log.startOffset();
        restart(apaches);
        for (int i = 0; i < 30; i++) append("k=" + i, Head.DEFAULT.withProducer(6, (short) 0, i));
        tend();
        assertTrue(log.startOffset() > apaches);

        restart(apaches);

        assertEquals(0, log.earliestOffset());
    }

    @Test
    void anUndeleteDoesNotBelieveTheCheckpointOfApacheKafka() {
        fill();
        tend();
        long end = log.endOffset();
        var apaches = new OpeningHints(true, end, log.startOffset(), end, nowMs);
        var kept = new KeptLog(new Uuid(1, 2), log.partition());
        Written.close(log);

        kept.takeFound(disk, log.directory(), apaches);
        log = Written.reopened(disk, log.settings(), kept.bringBack(disk, log.partition(), nowMs));

        assertEquals(0, log.earliestOffset());
        assertTrue(log.startOffset() > 0);
    }

    @Test
    void aCheckpointBelowTheDiskComesFromABrokerThatServesTheTier() {
        fill();
        tend();
        restart(3);
        assertEquals(3, log.earliestOffset());
    }

    @Test
    void segmentsThatApacheKafkaHasGivenUpDoNotTakeTheTierWithThem() {
        fill();
        tend();
        log.settings(TIERED.withTiering(new Tiering(true, false, false, -1, -1, 0, -1)));
        restart(log.segments.active().baseOffset);
        assertNotNull(log.removeOld(nowMs));
        assertEquals(0, log.earliestOffset());
    }

    @Test
    void whatIsCompactedAfterApacheKafkaForgotTheEpochsCountsForEveryReplica() {
        log.settings(TIERED.withCleanup(false, true));
        fill();
        tend();
        var otherReplica = new TreeMap<>(log.tier().history());
        long end = map().end();
        log.epochs.truncateStart(log.startOffset());
        tend();
        assertEquals(0, map().at(0).segment().epochAt(0));
        assertTrue(map().at(0).segment().notes().isCompacted());
        assertEquals(end, new TierMap(catalog.segments(ID), otherReplica).reach(0));
    }

    @Test
    void aBrokerWithoutTheStoreExpiresItsDiskAndLeavesTheTierAlone() {
        fill();
        tend();
        log.settings(TIERED.withRetention(1000, -1).withTiering(TIERED.tiering().withoutCopies()));
        log.removeOld(nowMs + 2000);
        assertEquals(List.of(0L, 30L), List.of(log.earliestOffset(), log.startOffset()));
    }
}
