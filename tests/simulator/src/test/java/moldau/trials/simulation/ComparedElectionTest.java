package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import moldau.wire.message.ElectLeadersRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// I19: where no replica is known to be complete, the one with the most complete log is elected.
class ComparedElectionTest extends ReplicasFixture {
    @ParameterizedTest
    @CsvSource({"1,false", "2,false", "3,false", "1,true", "2,true", "3,true"})
    void theOnlyCompleteReplicaLeadsAfterAllHaveCrashed(int complete, boolean isUncleanEnabled) {
        create("min.insync.replicas=2", "unclean.leader.election.enable=" + isUncleanEnabled);
        List<String> all = write(0, 10);
        kill(1, 2, 3);
        for (int id = 1; id <= 3; id++) if (id != complete) halve(id, files(id, ".log").getLast());
        start(1, 2, 3);
        assertAllServe(all);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void oneMayReturnWithAnEmptyDisk(int empty) {
        create("min.insync.replicas=2");
        List<String> all = write(0, 10);
        kill(1, 2, 3);
        replaceDisk(empty);
        start(1, 2, 3);
        assertAllServe(all);
    }

    @Test
    void aReplicaThatIsDownIsAwaitedForABoundedTime() {
        settings.put("moldau.election.wait.ms", "30000");
        create("min.insync.replicas=2");
        stop(3);
        List<String> all = write(0, 10);
        kill(1, 2);
        start(1, 2);
        universe.run(25 * SECOND);
        assertFalse(partition().hasLeader());
        universe.run(10 * SECOND);
        assertEquals(all, read(partition().leader()));
    }

    @Test
    void aReplicaThatIsKnownToBeCompleteIsAwaitedUntilAnOperatorElectsTheBestOther() {
        settings.put("moldau.election.wait.ms", "1000");
        create();
        stop(2);
        List<String> all = write(0, 10);
        stop(3, 1);
        start(2, 3);
        universe.run(20 * SECOND);
        assertFalse(partition().hasLeader());
        askController(ElectLeadersRequest.DEFAULT.withElectionType((byte) 1).withTopicPartitions(null));
        assertEquals(3, partition().leader());
        assertEquals(all, read(3));
    }
}
