package moldau.replication.leader;

import static moldau.replication.leader.LeaderTranscript.PINNED;
import static moldau.replication.leader.LeaderTranscript.play;

import org.junit.jupiter.api.Test;

/// The specification of [LeaseCheck]. The number before a transcript is the replication factor.
class LeaseCheckTest {
    @Test
    void anIsolatedLeaderWithoutAPinSoonSendsProducersAway() {
        play(3, """
                controller is lost
                1400 ms pass
                idempotent write                  => APPEND
                100 ms pass                       => lease OVERDUE
                idempotent write                  => CUT_OFF
                controller is back
                200 ms pass                       => lease FRESH
                idempotent write                  => APPEND
                """);
    }

    @Test
    void anIsolatedLeaderWithAPinAcknowledgesForItsWholeSession() {
        play(3, PINNED + """
                controller is lost
                8800 ms pass                      => lease OVERDUE
                acks=1 write                      => acknowledged
                200 ms pass                       => lease EXPIRED
                acks=1 write                      => CUT_OFF
                """);
    }

    @Test
    void aWriteWhosePinIsNeverStoredIsNeverAcknowledgedAlone() {
        play(3, """
                controller is lost
                acks=1 write                      => waits, pin REQUESTED
                9000 ms pass                      => lease OVERDUE, sent away, lease EXPIRED
                """);
    }

    @Test
    void followersThatFetchShowThatNobodyElseLeads() {
        play(3, PINNED + """
                controller is lost
                9000 ms pass                      => lease OVERDUE, lease EXPIRED
                followers fetch
                acks=1 write                      => acknowledged
                1500 ms pass
                acks=1 write                      => waits
                followers fetch
                200 ms pass                       => acknowledged
                """);
    }

    @Test
    void deadFollowersCannotHaveTakenOver() {
        play(3, PINNED + """
                controller is lost
                followers are dead
                9000 ms pass                      => lease OVERDUE, lease EXPIRED
                acks=1 write                      => acknowledged
                """);
    }

    @Test
    void silenceAloneNeverRejectsAWriteThatIsNotRetried() {
        play(3, PINNED + """
                controller is lost
                60000 ms pass                     => lease OVERDUE, lease EXPIRED
                acks=0 write                      => APPEND
                followers name a newer epoch
                acks=0 write                      => CUT_OFF
                """);
    }

    @Test
    void underAControllerWithoutFastFailoverKafkasRulesApply() {
        play(3, """
                controller has no fast failover   => lease NOT_REQUIRED
                60000 ms pass
                acks=1 write                      => acknowledged, pin REQUESTED
                """);
    }
}
