package moldau.replication.leader;

import static moldau.replication.leader.LeaderTranscript.PINNED;
import static moldau.replication.leader.LeaderTranscript.play;

import org.junit.jupiter.api.Test;

/// The specification of [PinnedTopics]. The number before a transcript is the replication factor.
class PinnedTopicsTest {
    @Test
    void onlyWhatAFailoverCouldLoseOrRepeatPinsATopic() {
        play(3, """
                idempotent write                  => APPEND
                share group locks records         => pin REQUESTED
                topic is deleted                  => pin NONE
                acks=0 write                      => APPEND, pin REQUESTED
                """);
    }

    @Test
    void aLeaderThatSuspicionCannotReplaceNeedsNoPin() {
        play(2, """
                acks=1 write                      => acknowledged
                """);
    }

    @Test
    void aPinEndsTenMinutesAfterItsLastWrite() {
        play(3, PINNED + """
                1000 ms pass
                acks=1 write                      => acknowledged
                followers fetch
                599800 ms pass
                200 ms pass                       => pin NONE
                acks=1 write                      => waits, pin REQUESTED
                """);
    }

    @Test
    void aPinLastsUntilTheFollowersHaveItsLastWrite() {
        play(3, PINNED + """
                700000 ms pass
                followers fetch
                200 ms pass                       => pin NONE
                """);
    }
}
