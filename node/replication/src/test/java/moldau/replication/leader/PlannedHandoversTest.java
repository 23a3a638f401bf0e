package moldau.replication.leader;

import static moldau.replication.leader.LeaderTranscript.play;

import org.junit.jupiter.api.Test;

/// The specification of [PlannedHandovers]. The number before a transcript is the replication factor.
class PlannedHandoversTest {
    @Test
    void anElectionWaitsUntilTheFollowersHaveWhatWasAcknowledged() {
        play(2, """
                acks=1 write                      => acknowledged
                controller plans an election      => planned DRAINING
                acks=1 write                      => HOLD
                heartbeat                         => not drained
                followers fetch
                10 ms pass                        => planned RELEASED
                heartbeat                         => drained
                another broker leads              => rejected, planned NONE
                """);
    }

    @Test
    void otherWritesGoOnAndDelayNothing() {
        play(2, """
                acks=1 write                      => acknowledged
                controller plans an election      => planned DRAINING
                followers fetch
                idempotent write                  => APPEND
                acks=0 write                      => APPEND
                10 ms pass                        => planned RELEASED
                """);
    }

    @Test
    void writesResumeOnlyWhenTheMetadataShowsThatNobodyWasElected() {
        play(2, """
                controller plans an election      => planned RELEASED
                controller plans nothing
                heartbeat                         => not drained
                2000 ms pass
                acks=1 write                      => HOLD
                metadata arrives                  => rejected, planned NONE
                acks=1 write                      => acknowledged
                """);
    }

    @Test
    void afterItsDeadlinesALeaderDoesWhatKafkaDoesAndSaysSo() {
        play(2, """
                acks=1 write                      => acknowledged
                controller plans an election      => planned DRAINING
                1990 ms pass
                10 ms pass                        => warns of followers, planned RELEASED
                acks=1 write                      => HOLD
                2800 ms pass
                200 ms pass                       => rejected, warns of controller, planned RESTING
                heartbeat                         => not drained
                acks=1 write                      => acknowledged
                broker shuts down                 => planned DRAINING
                """);
    }

    @Test
    void aPlanForAnotherLeaderEpochStopsNothing() {
        play(2, """
                leader epoch rises
                controller plans an election
                acks=1 write                      => acknowledged
                """);
    }

    @Test
    void aBrokerThatShutsDownNeverAcknowledgesAloneAgain() {
        play(2, """
                acks=1 write                      => acknowledged
                broker shuts down                 => planned DRAINING
                leader epoch rises
                followers fetch
                10 ms pass                        => may leave, planned RELEASED
                5000 ms pass
                acks=1 write                      => HOLD
                """);
    }

    @Test
    void aPartitionWithoutASuccessorAcceptsWritesToTheEnd() {
        play(2, """
                broker 2 leaves the ISR
                broker shuts down                 => may leave
                acks=1 write                      => acknowledged
                """);
    }

    @Test
    void whereNothingIsCommittedItIsEnoughThatTheFollowersHaveAll() {
        play(3, """
                too few are in sync
                acks=1 write                      => acknowledged, pin REQUESTED
                broker shuts down                 => planned DRAINING
                followers fetch
                10 ms pass                        => may leave, planned RELEASED
                """);
    }

    @Test
    void theProposalThatEndsAReassignmentWaitsForTheNewReplica() {
        play(3, """
                too few are in sync
                acks=1 write                      => acknowledged, pin REQUESTED
                leader proposes its successor     => not sent, planned DRAINING
                acks=1 write                      => HOLD
                followers fetch
                10 ms pass                        => planned RELEASED
                leader proposes its successor     => sent
                controller refuses                => rejected, planned NONE
                """);
    }

    @Test
    void aBugInTheDriverLeavesNoProducerWaiting() {
        play(2, """
                broker shuts down                 => may leave, planned RELEASED
                acks=1 write                      => HOLD
                driver fails                      => rejected, planned NONE
                acks=1 write                      => acknowledged
                """);
    }
}
