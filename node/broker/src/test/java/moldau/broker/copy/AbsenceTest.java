package moldau.broker.copy;

import static moldau.broker.copy.CopyTable.Verdict.CLUSTER_DOWN;
import static moldau.broker.copy.CopyTable.Verdict.GONE;
import static moldau.broker.copy.CopyTable.Verdict.LEADING;
import static moldau.broker.copy.CopyTable.Verdict.MAY_RETURN;
import static moldau.broker.copy.CopyTable.Verdict.RUNNING;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.EnumSet;
import java.util.Set;
import moldau.broker.copy.QuorumInquiry.Report;
import org.junit.jupiter.api.Test;

class AbsenceTest {
    private static final long RESTART_MS = 18_000;
    private static final long FETCH_TIMEOUT_MS = 2_000;
    private static final long END = 500;
    private static final Report UNHEARD = new Report.Unheard();
    private static final Report NOBODY = new Report.NoLeader(false, 0);
    private static final Report ALL_CHECKING = new Report.NoLeader(true, 0);
    private static final Report FOLLOWED = new Report.Led(true, null);

    private static Absence of(boolean isCopy, boolean wasStopped) {
        Set<CopyFact> facts = EnumSet.of(CopyFact.NEEDS_OTHERS);
        Absence.note(facts, CopyFact.KNOWN_COPY, isCopy);
        Absence.note(facts, CopyFact.STOPPED_CLEANLY, wasStopped);
        return new Absence(new Absence.Disk(facts, END, 2), RESTART_MS, FETCH_TIMEOUT_MS, 0);
    }

    @Test
    void aNodeAtItsOldAddressDoesNotWaitForAQuorum() {
        assertEquals(GONE, of(false, false).judge(NOBODY, 0, false));
        assertEquals(GONE, of(false, false).judge(ALL_CHECKING, 0, false));
    }

    @Test
    void aCopyDoesNotGetInDuringAnElection() {
        Absence absence = of(false, false);

        assertEquals(MAY_RETURN, absence.judge(new Report.NoLeader(true, 2), 0, false));
        assertEquals(MAY_RETURN, absence.judge(new Report.NoLeader(true, 2), 5_000, false));
        assertEquals(MAY_RETURN, absence.judge(UNHEARD, 5_250, false));
        for (long atMs = 5_500; atMs < 7_000; atMs += 500) {
            assertEquals(MAY_RETURN, absence.judge(new Report.Fetched(atMs, 0, END), atMs, false));
        }
        assertEquals(RUNNING, absence.judge(new Report.Fetched(7_000, 0, END), 7_000, false));
    }

    @Test
    void theWinnerOfAnElectionGetsTimeToHearTheOriginal() {
        Absence absence = of(false, false);
        absence.judge(new Report.NoLeader(true, 2), 5_000, false);

        assertEquals(MAY_RETURN, absence.judge(UNHEARD, 5_000 + Absence.SILENCE_MS - 1, false));
        assertEquals(GONE, absence.judge(UNHEARD, 5_000 + Absence.SILENCE_MS, false));
    }

    @Test
    void anElectionThatNeedsTheNodeIsAwaitedOnlyOnce() {
        Absence absence = of(false, false);
        long electionMs = FETCH_TIMEOUT_MS + Absence.SILENCE_MS;

        assertEquals(MAY_RETURN, absence.judge(new Report.NoLeader(true, 1), electionMs - 1, false));
        assertEquals(GONE, absence.judge(new Report.NoLeader(true, 1), electionMs, false));
        assertEquals(GONE, of(false, false).judge(new Report.NoLeader(true, 2), RESTART_MS, false));
    }

    @Test
    void anOriginalThatLeadsIsFoundByItsFollowers() {
        for (boolean hasMoved : new boolean[] {false, true}) {
            Absence absence = of(false, false);

            assertEquals(MAY_RETURN, absence.judge(FOLLOWED, 1_000, hasMoved));
            assertEquals(MAY_RETURN, absence.judge(FOLLOWED, 1_000 + RESTART_MS - 1, hasMoved));
            assertEquals(LEADING, absence.judge(FOLLOWED, 1_000 + RESTART_MS, hasMoved));
        }
    }

    @Test
    void aLeaderThatRestartsWaitsOnlyUntilItsFollowersGiveItUp() {
        Absence absence = of(false, false);

        assertEquals(MAY_RETURN, absence.judge(FOLLOWED, 0, false));
        assertEquals(MAY_RETURN, absence.judge(FOLLOWED, FETCH_TIMEOUT_MS, false));
        assertEquals(GONE, absence.judge(ALL_CHECKING, FETCH_TIMEOUT_MS + 1, false));
    }

    @Test
    void anOriginalThatWasSeenToLeadGetsTimeToReturnAfterAnElection() {
        Absence absence = of(false, false);
        absence.judge(FOLLOWED, 0, false);
        absence.judge(FOLLOWED, 5_000, false);

        assertEquals(MAY_RETURN, absence.judge(ALL_CHECKING, 6_000, false));
        assertEquals(MAY_RETURN, absence.judge(UNHEARD, 5_000 + RESTART_MS - 1, false));
        assertEquals(GONE, absence.judge(UNHEARD, 5_000 + RESTART_MS, false));
    }

    @Test
    void aLeaderThatOthersReachIsAskedAgain() {
        Absence absence = of(false, false);

        assertEquals(MAY_RETURN, absence.judge(new Report.Led(false, null), RESTART_MS - 1, false));
        assertEquals(GONE, absence.judge(new Report.Led(false, null), RESTART_MS, false));
    }

    @Test
    void aDiskWithAllThatTheNodeHadMovesAsSoonAsTheNodeIsSilent() {
        Absence absence = of(false, false);

        assertEquals(MAY_RETURN, absence.judge(new Report.Fetched(7_000, 1_499, END), 0, true));
        assertEquals(GONE, absence.judge(new Report.Fetched(7_000, 1_500, END), 1, true));
    }

    @Test
    void anOlderDiskLeavesTheOriginalTimeToRestartAlsoUnderANewLeader() {
        Absence absence = of(false, true);

        assertEquals(MAY_RETURN, absence.judge(new Report.Fetched(7_000, 5_000, END + 1), 0, false));
        assertEquals(MAY_RETURN, absence.judge(UNHEARD, RESTART_MS - 1, false));
        assertEquals(GONE, absence.judge(UNHEARD, RESTART_MS, false));
        assertEquals(GONE, of(false, false).judge(new Report.Fetched(7_000, RESTART_MS, END + 1), 0, true));
    }

    @Test
    void aKnownCopyCountsOnlyTheTimeThatItHasWatched() {
        Absence absence = of(true, true);

        assertEquals(MAY_RETURN, absence.judge(new Report.Fetched(7_000, 60_000, END), RESTART_MS - 1, true));
        assertEquals(GONE, absence.judge(new Report.Fetched(7_000, 60_001, END), RESTART_MS, true));
    }

    @Test
    void theLastFetchOfAnEndedProcessIsNoSignOfLife() {
        Absence absence = of(false, false);

        for (long atMs : new long[] {7_000, 9_000, 9_001, 9_500, 9_499}) {
            assertEquals(MAY_RETURN, absence.judge(new Report.Fetched(atMs, 0, END), 0, false));
        }
        assertEquals(RUNNING, absence.judge(new Report.Fetched(10_000, 0, END), 0, false));
    }

    @Test
    void theTimeOfTheOriginalBeginsWhenItsClusterIsBack() {
        Absence absence = of(false, true);

        assertEquals(CLUSTER_DOWN, absence.judge(NOBODY, 100_000, true));
        assertEquals(MAY_RETURN, absence.judge(ALL_CHECKING, 101_000, true));
        assertEquals(MAY_RETURN, absence.judge(UNHEARD, 100_000 + RESTART_MS - 1, true));
        assertEquals(GONE, absence.judge(UNHEARD, 100_000 + RESTART_MS, true));
    }

    @Test
    void aFormerLeaderMovesAtOnceOnlyAfterACleanShutdown() {
        assertEquals(GONE, of(false, true).judge(UNHEARD, Absence.SILENCE_MS, true));
        assertEquals(MAY_RETURN, of(false, false).judge(UNHEARD, Absence.SILENCE_MS, true));
    }
}
