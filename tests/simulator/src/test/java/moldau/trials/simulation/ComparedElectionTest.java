package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.List;
import moldau.base.sim.Chance;
import moldau.base.sim.SimDisk;
import moldau.log.journal.JournalFiles;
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
    void aReplicaThatIsDownIsAwaitedForGoodIfTheOthersMayLackRecords() {
        create("min.insync.replicas=2", "moldau.durability=replicated");
        stop(3);
        List<String> all = write(0, 10);
        kill(1, 2);
        start(1, 2);
        universe.run(900 * SECOND);
        assertFalse(partition().hasLeader());
        start(3);
        assertAllServe(all);
    }

    @Test
    void aReplicaThatWasInSyncAndHasFlushedEndsTheWait() {
        create("min.insync.replicas=2", "moldau.durability=fsync");
        stop(3);
        List<String> all = write(0, 10);
        kill(1, 2);
        start(1, 2);
        universe.run(2 * SECOND);
        assertEquals(all, read(partition().leader()));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aMachineThatNeverReturnsFromACrashOfAllIsNotAwaited(int dead) {
        create("min.insync.replicas=2", "moldau.durability=fsync");
        List<String> all = write(0, 10);
        kill(1, 2, 3);
        start(dead % 3 + 1, (dead + 1) % 3 + 1);
        universe.run(15 * SECOND);
        assertEquals(all, read(partition().leader()));
    }

    @Test
    void aTopicThatIsFlushedOnlySinceTheCrashEndsNoWait() {
        create("min.insync.replicas=2", "moldau.durability=replicated");
        stop(3);
        write(0, 10);
        kill(1, 2);
        alter("moldau.durability", "fsync");
        start(1, 2);
        universe.run(900 * SECOND);
        assertFalse(partition().hasLeader());
    }

    @Test
    void aLogThatAProcessHasMadeAnewBeforeItCouldRegisterEndsNoWait() {
        create("min.insync.replicas=2", "moldau.durability=fsync");
        stop(3);
        write(0, 10);
        kill(1, 2, CONTROLLER);
        HandDeletion.DIRECTORY.apply(disk(2), LOG, new Chance(1, "deletion", 0));
        launch(2);
        universe.run(10 * SECOND);
        kill(2);
        start(CONTROLLER, 2, 3);
        universe.run(900 * SECOND);
        assertFalse(partition().hasLeader());
    }

    /// A controller that is new at the return has heard nothing from the broker's earlier life.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplicaOnASnapshotOfItsVolumeEndsNoWait(boolean doesControllerCrash) {
        create("min.insync.replicas=2", "moldau.durability=fsync");
        stop(3);
        var all = new ArrayList<>(write(0, 10));
        SimDisk snapshot = disk(2).copy();
        snapshot.cutPower(new Chance(1, "snapshot", 0));
        universe.run(16 * SECOND);
        all.addAll(write(10, 20));
        kill(1, 2);
        host(2).replace(snapshot);
        if (doesControllerCrash) {
            kill(CONTROLLER);
            start(CONTROLLER);
        }
        start(2, 3);
        kill(1);
        universe.run(900 * SECOND);
        assertFalse(partition().hasLeader());
        start(1);
        assertAllServe(all);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplicaThatReturnsLongAfterItsCrashEndsTheWait(boolean doesControllerCrash) {
        create("min.insync.replicas=2", "moldau.durability=fsync");
        stop(3);
        List<String> all = write(0, 10);
        universe.run(60 * SECOND);
        kill(1, 2);
        if (doesControllerCrash) {
            kill(CONTROLLER);
            universe.run(600 * SECOND);
            start(CONTROLLER);
        }
        universe.run(600 * SECOND);
        start(1, 2);
        universe.run(2 * SECOND);
        assertEquals(all, read(partition().leader()));
    }

    @Test
    void aReplicaThatLacksItsLastSegmentEndsNoWait() {
        settings.put("replica.high.watermark.checkpoint.interval.ms", "3600000");
        create("min.insync.replicas=2", "moldau.durability=fsync");
        stop(3);
        List<String> all = write(0, 20);
        kill(1, 2);
        disk(2).delete(files(2, ".log").getLast());
        start(2, 3);
        universe.run(900 * SECOND);
        assertFalse(partition().hasLeader());
        start(1);
        assertAllServe(all);
    }

    @Test
    void aReplicaThatCannotKnowOfItsLossIsNotElectedAlone() {
        settings.put("replica.high.watermark.checkpoint.interval.ms", "3600000");
        create("min.insync.replicas=2", "moldau.durability=fsync");
        List<String> all = write(0, 5);
        kill(1, 2, 3);
        JournalFiles.in(disk(2)).forEach(disk(2)::delete);
        halve(2, files(2, ".log").getLast());
        start(2);
        universe.run(60 * SECOND);
        assertFalse(partition().hasLeader());
        start(3);
        universe.run(2 * SECOND);
        assertEquals(all, read(partition().leader()));
    }

    @Test
    void aReplicaWithANewDiskEndsNoWait() {
        create("min.insync.replicas=2", "moldau.durability=fsync");
        stop(3);
        write(0, 10);
        kill(1, 2);
        replaceDisk(2);
        start(2, 3);
        universe.run(900 * SECOND);
        assertFalse(partition().hasLeader());
    }

    @Test
    void aReplicaThatIsKnownToBeCompleteIsAwaitedUntilAnOperatorElectsTheBestOther() {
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
