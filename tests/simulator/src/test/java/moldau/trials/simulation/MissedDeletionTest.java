package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import moldau.base.sim.SimDisk;
import moldau.wire.Errors;
import moldau.wire.message.DeleteRecordsRequest;
import moldau.wire.message.DeleteRecordsResponse;
import moldau.wire.message.ElectLeadersRequest;
import moldau.wire.message.Response;
import org.junit.jupiter.api.Test;

/// Deleted records stay deleted (I67), also for a replica that was away at the time.
class MissedDeletionTest extends ReplicasFixture {
    private static DeleteRecordsRequest request(long offset) {
        return new DeleteRecordsRequest(List.of(new DeleteRecordsRequest.Topic(
                TOPIC, List.of(new DeleteRecordsRequest.Partition(0, offset)))), 5_000);
    }

    private static short errorOf(Response response) {
        return ((DeleteRecordsResponse) response).topics().getFirst().partitions().getFirst().errorCode();
    }

    private short deleteBefore(long offset) {
        return errorOf(ask(partition().leader(), request(offset)));
    }

    private void electUncleanly() {
        universe.run(15 * SECOND);
        askController(ElectLeadersRequest.DEFAULT.withElectionType((byte) 1).withTopicPartitions(null));
    }

    private void fill(int broker) {
        SimDisk disk = disk(broker);
        disk.ills().sizeBytes(disk.totalBytes() - disk.usableBytes());
    }

    @Test
    void aReplicaThatWasDownLeadsWithoutTheDeletedRecords() {
        create();
        List<String> all = write(0, 10);
        stop(3);
        assertEquals(Errors.NONE, deleteBefore(4));
        kill(1, 2);
        start(3);

        electUncleanly();

        assertEquals(Errors.OFFSET_OUT_OF_RANGE, fetch(3, 3).errorCode());
        assertEquals(all.subList(4, 10), read(3, 4));
    }

    @Test
    void laterRecordsAtTheOffsetsOfDeletedOnesStay() {
        create();
        write(0, 2);
        stop(3);
        write(2, 10);
        assertEquals(Errors.NONE, deleteBefore(8));
        kill(1, 2);
        start(3);
        electUncleanly();
        List<String> later = write(10, 20);

        stop(3);
        start(3);

        assertEquals(Errors.OFFSET_OUT_OF_RANGE, fetch(3, 1).errorCode());
        assertEquals(later, read(3, 2));
    }

    @Test
    void aReplicaJoinsOnlyWhenItHasStoredTheStart() {
        create();
        write(0, 10);
        host(3).pause(20 * SECOND);
        universe.run(15 * SECOND);
        assertEquals(Errors.NONE, deleteBefore(1));
        fill(3);

        universe.run(30 * SECOND);
        assertFalse(partition().isr().has(3));

        disk(3).ills().emptied();
        await(() -> partition().isr().has(3));
    }

    @Test
    void aDeletionIsNotConfirmedWhileAFullDiskCannotStoreIt() {
        create();
        write(0, 10);
        fill(1);

        var answer = post(1, request(1));
        universe.run(20 * SECOND);
        assertFalse(answer.isDone());

        disk(1).ills().emptied();
        await(answer::isDone);
        assertEquals(Errors.NONE, errorOf(answer.join()));
    }

    @Test
    void aDeletionOfWholeSegmentsFreesFullDisks() {
        create("file.delete.delay.ms=1000");
        List<String> all = write(0, 200);
        for (int id = 1; id <= 3; id++) fill(id);

        var answer = post(1, request(190));
        await(answer::isDone);

        assertEquals(Errors.NONE, errorOf(answer.join()));
        assertEquals(all.subList(190, 200), read(1, 190));
        write(200, 210);
    }
}
