package moldau.replication.isr;

import static moldau.replication.isr.PacedLeader.NEVER;
import static moldau.replication.isr.PacedLeader.SELF;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import moldau.replication.isr.SlowBrokers.Change.Suspected;
import org.junit.jupiter.api.Test;

class SlowBrokersTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final List<Integer> WITHOUT_3 = List.of(1, 2);

    private static PacedLeader warm(int partitions, int replicas, int minIsr) {
        var leader = new PacedLeader(partitions, replicas, minIsr);
        leader.run(10_000);
        return leader;
    }

    private static PacedLeader warm() {
        return warm(1, 3, 1);
    }

    @Test
    void aFollowerThatIsASecondLateLeavesTheIsrOfQuietPartitionsToo() {
        PacedLeader leader = warm(2, 3, 2);
        leader.isWritten = partition -> partition == 0;

        leader.delay(3, 1_000);
        leader.run(2_000);
        assertEquals(ALL, leader.isr(0));
        leader.run(2_000);

        assertEquals(WITHOUT_3, leader.isr(0));
        assertEquals(WITHOUT_3, leader.isr(1));
        var suspected = (Suspected) leader.changes.getFirst();
        assertEquals(3, suspected.broker());
        assertTrue(suspected.waitedMs() >= 800 && suspected.waitedMs() <= 1_000, suspected::toString);
        assertFalse(leader.slow.isStrained(leader.nowMs));
        assertNull(leader.slow.complaint(leader.nowMs));
    }

    @Test
    void itStaysOutForAsLongAsItIsLate() {
        PacedLeader leader = warm();

        leader.delay(3, 1_000);
        leader.run(600_000);

        assertEquals(WITHOUT_3, leader.isr(0));
        assertEquals(1, leader.changes.size());
    }

    @Test
    void aFollowerThatIsLateFromTheStartIsNotTakenForUsual() {
        var leader = new PacedLeader(1, 3, 1);

        leader.delay(3, 1_000);
        leader.run(4_000);

        assertEquals(WITHOUT_3, leader.isr(0));
    }

    @Test
    void eachRelapseDoublesTheTimeForWhichItMustBeHealthy() {
        PacedLeader leader = warm();
        for (long probationMs : new long[] {5_000, 10_000, 20_000, 40_000, 80_000, 160_000, 320_000, 320_000}) {
            leader.delay(3, NEVER);
            leader.run(3_000);
            leader.delay(3, 0);

            leader.run(probationMs - 400);
            assertEquals(WITHOUT_3, leader.isr(0));
            leader.run(800);
            assertEquals(ALL, leader.isr(0));
        }

        leader.run(1_800_000);
        leader.delay(3, NEVER);
        leader.run(3_000);

        assertEquals(5_000, ((Suspected) leader.changes.getLast()).probationMs());
    }

    @Test
    void hiccupsAreForgiven() {
        PacedLeader leader = warm();

        for (int i = 0; i < 100; i++) {
            leader.delay(3, NEVER);
            leader.run(2_000);
            leader.delay(3, 0);
            leader.run(3_000);
        }

        assertEquals(List.of(), leader.changes);
    }

    @Test
    void aDistantFollowerIsJudgedByWhatItUsuallyTakes() {
        PacedLeader leader = warm();
        leader.delay(3, 440);
        leader.run(30_000);

        leader.delay(3, 800);
        leader.run(10_000);
        assertEquals(ALL, leader.isr(0));

        leader.delay(3, 3_000);
        leader.run(6_000);
        assertEquals(WITHOUT_3, leader.isr(0));
    }

    @Test
    void aFollowerThatIsStuckInOnePartitionOfManyLeavesOnlyThatOne() {
        PacedLeader leader = warm(8, 3, 2);

        leader.delayMs = (broker, partition) -> broker == 3 && partition == 0 ? NEVER : 0;
        leader.run(4_000);
        assertEquals(WITHOUT_3, leader.isr(0));
        assertEquals(ALL, leader.isr(1));

        leader.run(40_000);
        assertEquals(WITHOUT_3, leader.isr(0));
        assertEquals(List.of(), leader.slow.suspects());
    }

    @Test
    void suspicionLeavesTwoReplicasAndMinInsyncReplicas() {
        PacedLeader ofTwo = warm(1, 2, 1);
        PacedLeader needingThree = warm(1, 3, 3);

        ofTwo.delay(2, NEVER);
        ofTwo.run(20_000);
        needingThree.delay(3, NEVER);
        needingThree.run(20_000);

        assertEquals(List.of(1, 2), ofTwo.isr(0));
        assertNull(ofTwo.slow.complaint(ofTwo.nowMs));
        assertEquals(ALL, needingThree.isr(0));
    }

    @Test
    void aSuspectComesBackAtOnceWhenItIsNeeded() {
        PacedLeader leader = warm(1, 3, 2);
        leader.delay(3, 1_000);
        leader.run(5_000);

        leader.fence(2);
        leader.run(1_100);

        assertEquals(List.of(1, 3), leader.isr(0));
    }

    @Test
    void aFollowerThatTheControllerTookOutFirstStaysOutIfItIsSlowAndNotIfItWasSilent() {
        for (int delayMs : new int[] {1_000, NEVER}) {
            PacedLeader leader = warm();
            leader.delay(3, delayMs);
            leader.run(1_600);
            leader.fence(3);
            leader.run(4_000);

            leader.fenced.clear();
            if (delayMs == NEVER) leader.delay(3, 0);
            leader.run(2_000);

            assertEquals(delayMs == NEVER ? ALL : WITHOUT_3, leader.isr(0));
        }
    }

    @Test
    void aFollowerThatIsLateOutsideTheIsrIsNotLetInAndIsNoSuspect() {
        PacedLeader leader = warm(2, 3, 2);
        leader.isWritten = partition -> partition == 0;
        leader.fence(3);
        leader.delay(3, 1_000);
        leader.run(3_000);

        leader.fenced.clear();
        leader.run(20_000);
        assertEquals(WITHOUT_3, leader.isr(1));

        leader.delay(3, 0);
        leader.run(3_000);
        assertEquals(ALL, leader.isr(1));
        assertEquals(List.of(), leader.changes);
    }

    @Test
    void followersThatKeepKafkasPaceAreLeftToItsTimeout() {
        PacedLeader leader = warm();
        leader.mayLeaveEarly = _ -> false;

        leader.delay(3, NEVER);
        leader.run(20_000);

        assertEquals(List.of(), leader.changes);
    }

    @Test
    void tooManySlowFollowersMeanOverload() {
        PacedLeader leader = warm(1, 5, 2);

        leader.delay(4, 1_000);
        leader.delay(5, 1_100);
        leader.run(20_000);

        assertEquals(List.of(), leader.changes);
        assertNull(leader.slow.complaint(leader.nowMs));
    }

    @Test
    void followersThatHaveMuchToCopyAccuseNobody() {
        PacedLeader leader = warm();
        leader.fetchesOften = true;

        leader.delay(2, 2_000);
        leader.delay(3, 3_000);
        leader.run(60_000);

        assertEquals(List.of(), leader.changes);
        assertNull(leader.slow.complaint(leader.nowMs));
        assertTrue(leader.slow.isStrained(leader.nowMs));
    }

    @Test
    void followersThatStillReceiveALargeResponseAreNotSilent() {
        PacedLeader leader = warm();
        for (int each : List.of(2, 3)) {
            leader.slow.sends(each, 10 << 20, leader.nowMs);
            leader.delay(each, NEVER);
        }

        leader.run(20_000);

        assertNull(leader.slow.complaint(leader.nowMs));
    }

    @Test
    void aLeaderThatAllFollowersAnswerLateSuspectsItselfAndNoneOfThem() {
        PacedLeader leader = warm();

        leader.delay(2, 1_000);
        leader.run(400);
        leader.delay(3, 1_000);
        leader.run(4_000);

        assertFalse(leader.slow.complaint(leader.nowMs).isDisk());
        assertEquals(List.of(), leader.changes);

        leader.delayMs = (_, _) -> 0;
        leader.run(2_000);
        assertNull(leader.slow.complaint(leader.nowMs));
    }

    @Test
    void aLeaderWithASlowNetworkStillComplainsBetweenTwoBurstsOfWrites() {
        PacedLeader leader = warm();

        leader.delay(2, 1_000);
        leader.delay(3, 1_000);
        leader.run(4_000);

        assertNotNull(leader.slow.complaint(leader.nowMs + 4_200));
        assertNull(leader.slow.complaint(leader.nowMs + 5_001));
    }

    @Test
    void aLeaderWhoseFollowersHaveStoodStillStopsComplainingSooner() {
        PacedLeader leader = warm();

        leader.delay(2, 5_000);
        leader.delay(3, 5_000);
        leader.run(4_000);

        assertNotNull(leader.slow.complaint(leader.nowMs));
        assertNull(leader.slow.complaint(leader.nowMs + 2_501));
    }

    @Test
    void aLeaderInAClusterThatHasAlwaysBeenSlowDoesNotComplain() {
        var leader = new PacedLeader(1, 3, 1);

        leader.delayMs = (_, _) -> 1_000;
        leader.run(60_000);

        assertNull(leader.slow.complaint(leader.nowMs));
    }

    @Test
    void aLeaderWhoseDiskIsLateComplainsUntilItLeadsNothing() {
        PacedLeader leader = warm();

        leader.delay(SELF, 1_000);
        leader.run(4_000);

        assertTrue(leader.slow.complaint(leader.nowMs).isDisk());
        assertEquals(ALL, leader.isr(0));
        assertNull(leader.slow.complaint(leader.nowMs + 3_000));
    }

    @Test
    void aLeaderThatRejectsWritesBecauseItsFollowersFetchLateComplains() {
        PacedLeader leader = warm();

        leader.reject(4_000, 1_200);

        assertFalse(leader.slow.complaint(leader.nowMs).isDisk());
    }

    @Test
    void rejectedWritesDoNotCountIfTheFollowersArePromptOrGone() {
        for (int fetchIntervalMs : new int[] {400, NEVER}) {
            PacedLeader leader = warm();

            leader.reject(4_000, fetchIntervalMs);

            assertNull(leader.slow.complaint(leader.nowMs));
        }
    }

    @Test
    void aLeaderThatWasPausedForgetsWhatItHeldAgainstOthers() {
        PacedLeader leader = warm();
        leader.delay(3, NEVER);
        leader.run(2_000);

        leader.pause(60_000);
        leader.run(1_000);

        assertEquals(List.of(), leader.changes);
        assertNull(leader.slow.complaint(leader.nowMs));
    }

    @Test
    void aLeaderThatPausesAgainAndAgainComplains() {
        PacedLeader leader = warm();

        for (int i = 0; i < 4; i++) {
            leader.pause(1_000);
            leader.run(20);
        }

        assertFalse(leader.slow.complaint(leader.nowMs).isDisk());
    }
}
