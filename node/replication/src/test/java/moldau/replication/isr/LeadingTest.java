package moldau.replication.isr;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class LeadingTest {
    private static final Replicas THREE =
            new Replicas(1, new int[] {1, 2, 3}, new int[] {1, 2}, 2, 7);

    @Test
    void aloneTheHighWatermarkIsTheEnd() {
        Leading leading = alone(Durability.REPLICATED);

        assertTrue(leading.appended(15));

        assertEquals(15, leading.highWatermark());
    }

    @Test
    void withFsyncTheHighWatermarkWaitsForThePlatter() {
        Leading leading = alone(Durability.FSYNC);

        assertFalse(leading.appended(15));
        assertEquals(10, leading.highWatermark());
        assertTrue(leading.synced(13));

        assertEquals(13, leading.highWatermark());
    }

    @Test
    void whatWasNotSyncedWhenTheEpochBeganIsNotCommitted() {
        var start = new Leading.Start(4, 10, 7, 5);

        Leading leading = new Leading(start, Replicas.only(1), Durability.FSYNC, 0);

        assertEquals(7, leading.highWatermark());
    }

    @Test
    void theSlowestInSyncReplicaHoldsBackTheHighWatermark() {
        Leading leading = three(THREE);
        leading.appended(20);

        assertEquals(5, leading.highWatermark());
        assertTrue(leading.fetched(follower(2), 18, 1));
        assertFalse(leading.fetched(follower(3), 20, 1));

        assertEquals(18, leading.highWatermark());
    }

    @Test
    void aReplicaProposedForTheIsrCountsAtOnce() {
        Leading leading = three(THREE);
        leading.appended(20);
        leading.fetched(follower(3), 12, 1);
        assertTrue(leading.isReadyToJoin(3));

        leading.join(3);
        leading.fetched(follower(2), 20, 2);

        assertEquals(12, leading.highWatermark());
    }

    @Test
    void aFetchThatWaitedWhileTheLeaderWasPausedDoesNotShowThatItStillLeads() {
        Leading leading = three(THREE);
        ask(leading, 2, 1, 100);
        ask(leading, 2, 2, 200);
        assertFalse(leading.isDeserted(200, 1_500));

        ask(leading, 2, 3, 9_000);
        ask(leading, 2, 3, 9_010);
        assertTrue(leading.isDeserted(9_020, 1_500));

        ask(leading, 2, 4, 9_020);
        assertFalse(leading.isDeserted(9_020, 1_500));
    }

    @Test
    void aFollowerWithLongPollsHasLongerToShowThatItFollows() {
        Leading leading = three(THREE);

        leading.askedBy(2, 1, 5_000);

        assertFalse(leading.isDeserted(14_000, 1_500));
        assertTrue(leading.isDeserted(15_000, 1_500));
    }

    @Test
    void aFollowerThatNamesANewerEpochHasLeftAtOnce() {
        Leading leading = three(THREE);
        ask(leading, 2, 1, 100);
        ask(leading, 2, 2, 200);

        leading.newerEpochNamedBy(-1);
        leading.newerEpochNamedBy(3);
        assertFalse(leading.isDeserted(200, 1_500));

        leading.newerEpochNamedBy(2);
        ask(leading, 2, 3, 210);
        assertTrue(leading.isDeserted(210, 1_500));
    }

    @Test
    void onlyAnInSyncReplicaCouldHaveTakenOver() {
        Leading leading = three(THREE);
        ask(leading, 3, 1, 9_000);
        ask(leading, 3, 2, 9_010);

        assertTrue(leading.isDeserted(9_020, 1_500));
        assertFalse(alone(Durability.REPLICATED).isDeserted(9_020, 1_500));
    }

    @Test
    void aFollowerThatTheControllerKeepsRefusingIsProposedLessOften() {
        Leading leading = three(THREE);
        var slow = new SlowBrokers(new SlowBrokers.Limits(1, 0, 30_000));
        leading.fetched(follower(3), 10, 0);
        int proposals = 0;

        for (long nowMs = 0; nowMs < 20_000; nowMs++) {
            if (!leading.mayJoin(3, slow, nowMs)) continue;
            Proposal proposal = leading.join(3);
            leading.delayJoins(proposal, nowMs);
            leading.refused(proposal);
            proposals++;
        }

        assertEquals(29, proposals);
    }

    private static void ask(Leading leading, int id, long request, long nowMs) {
        leading.askedBy(id, request, 500);
        leading.fetched(follower(id), 10, nowMs);
    }

    @Test
    void aFollowerKnowsTheStartOnlyWhenItHasSaidSo() {
        Leading leading = three(THREE);

        leading.fetched(new Leading.Follower(3, 1, 0), 10, 1);
        assertFalse(leading.knowsStart(3, 4));

        leading.fetched(new Leading.Follower(3, 1, 4), 10, 2);
        assertTrue(leading.knowsStart(3, 4));
    }

    @Test
    void belowMinIsrNothingNewIsCommitted() {
        Leading leading = three(new Replicas(1, new int[] {1, 2, 3}, new int[] {1}, 2, 6));

        assertFalse(leading.appended(20));

        assertFalse(leading.hasEnoughInSync());
        assertEquals(5, leading.highWatermark());
    }

    @Test
    void shrinkingTheIsrReleasesTheHighWatermark() {
        Leading leading = three(new Replicas(1, new int[] {1, 2, 3}, new int[] {1, 2, 3}, 2, 6));
        leading.appended(20);
        leading.fetched(follower(2), 20, 1);
        assertEquals(5, leading.highWatermark());

        assertTrue(leading.replicas(THREE, 2));

        assertEquals(20, leading.highWatermark());
    }

    @Test
    void aFollowerLagsWhenItHasNotBeenLevelForTheLagTime() {
        Leading leading = three(THREE);
        leading.appended(20);
        leading.fetched(follower(2), 10, 1000);
        leading.appended(30);
        leading.fetched(follower(2), 20, 2000);

        assertFalse(leading.isLagging(2, 31_000, 30_000));
        assertTrue(leading.isLagging(2, 31_001, 30_000));
    }

    @Test
    void aFetchBeyondTheEndCountsForNothing() {
        Leading leading = three(THREE);

        assertFalse(leading.fetched(follower(2), 99, 1));

        assertEquals(Leading.UNKNOWN, leading.endOffsetOf(2));
    }

    private static Leading alone(Durability durability) {
        return new Leading(new Leading.Start(4, 10, 10, 5), Replicas.only(1), durability, 0);
    }

    private static Leading three(Replicas replicas) {
        return new Leading(new Leading.Start(4, 10, 10, 5), replicas, Durability.REPLICATED, 0);
    }

    @Test
    void aProposalIsAskedForAgainstThePartitionEpochAndWithTheLivesThatFetched() {
        Leading leading = three(THREE);
        leading.fetched(new Leading.Follower(2, 22, 0), 10, 1);
        leading.fetched(new Leading.Follower(3, 33, 0), 10, 1);

        Proposal proposal = leading.join(3);

        assertEquals(4, proposal.leaderEpoch());
        assertEquals(7, proposal.partitionEpoch());
        assertArrayEquals(new int[] {1, 2, 3}, proposal.isr());
        assertArrayEquals(new long[] {-1, 22, 33}, proposal.brokerEpochs());
        assertFalse(leading.isReadyToJoin(3));
    }

    @Test
    void aRefusedReplicaHoldsNobodyBack() {
        Leading leading = three(THREE);
        leading.fetched(follower(3), 10, 1);
        Proposal proposal = leading.join(3);
        leading.appended(20);
        leading.fetched(follower(2), 20, 2);
        assertEquals(10, leading.highWatermark());

        assertTrue(leading.refused(proposal));

        assertEquals(20, leading.highWatermark());
    }

    @Test
    void whoeverLagsCountsUntilTheMetadataSaysThatItHasLeft() {
        Leading leading = three(new Replicas(1, new int[] {1, 2, 3}, new int[] {1, 2, 3}, 2, 6));
        leading.appended(20);
        leading.fetched(follower(2), 20, 40_000);

        Proposal proposal = leading.leaveBehind(40_000, 30_000);

        assertArrayEquals(new int[] {1, 2}, proposal.isr());
        assertEquals(5, leading.highWatermark());
        assertNull(leading.leaveBehind(80_000, 30_000));
        assertTrue(leading.replicas(THREE, 40_001));
        assertEquals(20, leading.highWatermark());
    }

    @Test
    void nothingIsCommittedWithoutAReplicaThatLeavesAfterTheMinimumRose() {
        int[] all = {1, 2, 3};
        Leading leading = three(new Replicas(1, all, all, 2, 6));
        leading.appended(20);
        leading.fetched(follower(2), 20, 40_000);
        Proposal proposal = leading.leaveBehind(40_000, 30_000);

        leading.replicas(new Replicas(1, all, all, 3, 6), 40_001);
        assertEquals(proposal, leading.proposed());
        leading.replicas(new Replicas(1, all, proposal.isr(), 3, 7), 40_002);

        assertNull(leading.proposed());
        assertEquals(5, leading.highWatermark());
    }

    @Test
    void anAnswerThatNewerMetadataOvertookIsPassedOver() {
        Leading leading = three(THREE);
        leading.fetched(follower(3), 10, 1);
        Proposal proposal = leading.join(3);
        leading.replicas(new Replicas(1, new int[] {1, 2, 3}, new int[] {1}, 2, 9), 2);

        assertFalse(leading.refused(proposal));

        assertArrayEquals(new int[] {1}, leading.replicas().isr());
        assertNull(leading.proposed());
    }

    @Test
    void aFetchOfABrokersEarlierLifeCountsForNothing() {
        Leading leading = three(THREE);
        leading.fetched(new Leading.Follower(2, 50, 0), 5, 1);

        assertFalse(leading.fetched(new Leading.Follower(2, 49, 0), 10, 2));

        assertEquals(5, leading.endOffsetOf(2));
    }

    @Test
    void theLowWatermarkIsTheLeastStartOfThoseWhoLive() {
        Leading leading = three(THREE);
        leading.fetched(new Leading.Follower(2, -1, 3), 10, 1);

        assertEquals(3, leading.lowWatermark(4, id -> id == 2));
        assertEquals(Leading.UNKNOWN, leading.lowWatermark(4, _ -> true));
    }

    @Test
    void aFollowerThatKeepsPaceWithALoneLeaderIsAwaitedAndJoins() {
        Leading leading = chased(10, 5);
        assertFalse(leading.isReadyToJoin(2));
        assertTrue(leading.isOneFetchBehind(2));

        leading.await(2);
        assertFalse(leading.appended(70));
        leading.fetched(follower(2), 60, 30);

        assertTrue(leading.isReadyToJoin(2));
        assertTrue(leading.refused(leading.join(2)));
        assertEquals(70, leading.highWatermark());
    }

    @Test
    void theHighWatermarkFollowsAnAwaitedFollowerAtOnce() {
        Leading leading = chased(10, 5);
        leading.await(2);
        leading.appended(70);

        assertTrue(leading.fetched(follower(2), 70, 30));

        assertEquals(70, leading.highWatermark());
        assertTrue(leading.isReadyToJoin(2));
    }

    @Test
    void anAwaitedFollowerThatStaysAwayIsNotAwaitedAgain() {
        Leading leading = chased(10, 5);
        leading.await(2);
        leading.appended(70);

        assertTrue(leading.stopAwaiting(2));

        assertEquals(70, leading.highWatermark());
        assertFalse(leading.isOneFetchBehind(2));
    }

    @Test
    void aFollowerWithABacklogOrWithSlowFetchesIsNotAwaited() {
        assertFalse(chased(11, 5).isOneFetchBehind(2));
        assertFalse(chased(10, Leading.JOIN_WAIT_MS_MAX).isOneFetchBehind(2));
    }

    /// A leader that is alone in the ISR appends ten records between the fetches of broker 2, up to offset 60.
    private static Leading chased(int recordsBehind, long roundMs) {
        Leading leading = three(new Replicas(1, new int[] {1, 2, 3}, new int[] {1}, 1, 7));
        for (int round = 1; round <= 5; round++) {
            leading.appended(10 + 10 * round);
            leading.fetched(follower(2), leading.endOffset() - recordsBehind, round * roundMs);
        }
        return leading;
    }

    private static Leading.Follower follower(int id) {
        return new Leading.Follower(id, -1, 0);
    }
}
