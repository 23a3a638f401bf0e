package moldau.replication.leader;

import static moldau.replication.leader.LeaderTranscript.PINNED;
import static moldau.replication.leader.LeaderTranscript.play;

import org.junit.jupiter.api.Test;

/// The specification of [LeaderHandovers]. The number before a transcript is the replication factor.
class LeaderHandoversTest {
    @Test
    void aSuspectReleasesAPartitionWhenItsFollowersHaveEverything() {
        play(3, PINNED + """
                controller suspects
                200 ms pass                       => handover ASKED
                acks=1 write                      => acknowledged
                1000 ms pass                      => handover DRAINING
                acks=1 write                      => HANDING_OVER
                idempotent write                  => HANDING_OVER
                followers fetch
                200 ms pass                       => handover RELEASED
                acks=1 write                      => HANDING_OVER
                another broker leads
                200 ms pass                       => pin REQUESTED, handover NONE
                """);
    }

    @Test
    void aBriefSuspicionStopsNoWrite() {
        play(3, PINNED + """
                controller suspects
                1000 ms pass                      => handover ASKED
                controller trusts
                200 ms pass                       => handover NONE
                """);
    }

    @Test
    void aLeaderWhoseFollowersDoNotCatchUpKeepsThePartition() {
        play(3, PINNED + """
                controller suspects
                1200 ms pass                      => handover ASKED, handover DRAINING
                3800 ms pass
                200 ms pass                       => handover RESTING
                acks=1 write                      => acknowledged
                30000 ms pass                     => handover NONE
                5000 ms pass                      => handover ASKED
                """);
    }

    @Test
    void aReleaseThatIsTakenBackNeedsThePinConfirmedAgain() {
        play(3, PINNED + """
                followers fetch
                controller suspects
                1200 ms pass                      => handover ASKED, handover RELEASED
                controller trusts
                1000 ms pass                      => pin REQUESTED, handover RESTING
                acks=1 write                      => waits
                controller stores the pins        => acknowledged, pin IN_FORCE
                """);
    }

    @Test
    void aWriteThatIsNotRetriedEndsAHandover() {
        play(3, PINNED + """
                controller suspects
                1200 ms pass                      => handover ASKED, handover DRAINING
                acks=0 write                      => APPEND, handover NONE
                followers fetch
                60000 ms pass                     => handover ASKED
                """);
    }

    @Test
    void aBugInTheDriverLeavesNoWritesStopped() {
        play(3, PINNED + """
                controller suspects
                1200 ms pass                      => handover ASKED, handover DRAINING
                driver fails                      => handover NONE
                """);
    }
}
