package moldau.broker.api;

import static moldau.broker.partition.TwoLoops.SELF;
import static moldau.broker.partition.TwoLoops.TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.List;
import moldau.base.sim.Weather;
import moldau.broker.controller.MissedDeletions;
import moldau.broker.partition.Shard;
import moldau.broker.partition.TwoLoops;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.AssignReplicasToDirsRequest;
import moldau.wire.message.AssignReplicasToDirsResponse;
import moldau.wire.message.DeleteRecordsRequest;
import moldau.wire.message.DeleteRecordsResponse;
import moldau.wire.record.PartitionChangeRecord;
import moldau.wire.record.RegisterBrokerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Requests with a timeout of 0, to a leader whose checkpoint is written only when the test says so.
class DeleteRecordsTest {
    private static final long SECOND = 1_000_000_000L;
    private static final DeleteRecordsResponse.Partition TIMED_OUT =
            new DeleteRecordsResponse.Partition(0, -1, Errors.REQUEST_TIMED_OUT);

    private final TwoLoops broker = new TwoLoops(1, Weather.CALM);
    private final Shard shard = broker.shard(0);
    private final List<DeleteRecordsResponse.Partition> answers = new ArrayList<>();
    private final List<AssignReplicasToDirsRequest.StartReport> reported = new ArrayList<>();

    @BeforeEach
    void appendRecords() {
        shard.starts(_ -> {});
        for (int i = 0; i < 3; i++) broker.append(0);
        broker.universe.run(SECOND);
    }

    private void deleteBefore(long offset) {
        var row = new DeleteRecordsRequest.Partition(0, offset);
        var handler = new DeleteRecords(null, new MissedDeletions(1, (_, question, _, _, reply) -> {
            reported.addAll(((AssignReplicasToDirsRequest) question).startReports());
            reply.accept(AssignReplicasToDirsResponse.DEFAULT);
        }));
        broker.on(shard.loop(), () -> handler.delete(shard, "orders", row, 0, answers::add));
        broker.universe.run(SECOND);
    }

    @Test
    void theOnlyReplicaSucceedsOnceItsCheckpointIsWritten() {
        deleteBefore(2);
        assertEquals(List.of(), answers);

        broker.on(shard.loop(), () -> shard.partition(TOPIC, 0).startCheckpointed(2));
        broker.universe.run(60 * SECOND);

        assertEquals(List.of(new DeleteRecordsResponse.Partition(0, 2, Errors.NONE)), answers);
    }

    @Test
    void aCheckpointThatIsNeverWrittenEndsInATimeout() {
        deleteBefore(2);
        broker.universe.run(60 * SECOND);

        assertEquals(List.of(TIMED_OUT), answers);
    }

    private void deleteBesideAFencedReplica(List<Integer> eligible) {
        broker.metadata.apply(RegisterBrokerRecord.DEFAULT.withBrokerId(2).withBrokerEpoch(2).withFenced(true));
        broker.metadata.apply(PartitionChangeRecord.DEFAULT.withTopicId(TOPIC).withPartitionId(0)
                .withReplicas(List.of(SELF, 2)).withDirectories(List.of(new Uuid(1, 1), new Uuid(2, 2)))
                .withEligibleLeaderReplicas(eligible));
        broker.publish();
        broker.universe.run(SECOND);
        deleteBefore(2);
        broker.on(shard.loop(), () -> shard.partition(TOPIC, 0).startCheckpointed(2));
        broker.universe.run(SECOND);
    }

    @Test
    void aFencedReplicaThatCannotLeadIsNotAwaitedAndTheControllerKeepsTheStart() {
        deleteBesideAFencedReplica(List.of());

        assertEquals(List.of(2L), reported.stream().map(AssignReplicasToDirsRequest.StartReport::startOffset).toList());
        assertEquals(List.of(new DeleteRecordsResponse.Partition(0, 2, Errors.NONE)), answers);
    }

    @Test
    void aFencedReplicaThatIsEligibleToLeadHoldsUpTheResponseButNoConsumer() {
        deleteBesideAFencedReplica(List.of(2));

        assertEquals(List.of(TIMED_OUT), answers);
        assertEquals(2, shard.partition(TOPIC, 0).log().earliestOffset());
        assertFalse(shard.partition(TOPIC, 0).isBeingDeleted(0));
    }

    private void addFollower(List<Integer> isr) {
        broker.metadata.apply(RegisterBrokerRecord.DEFAULT.withBrokerId(2).withBrokerEpoch(2).withFenced(false));
        change(PartitionChangeRecord.DEFAULT.withIsr(isr)
                .withReplicas(List.of(SELF, 2)).withDirectories(List.of(new Uuid(1, 1), new Uuid(2, 2))));
    }

    private void change(PartitionChangeRecord change) {
        broker.metadata.apply(change.withTopicId(TOPIC).withPartitionId(0));
        broker.publish();
        broker.universe.run(SECOND);
    }

    @Test
    void theTimeoutLimitsTheWaitForAFollower() {
        addFollower(List.of(SELF));

        deleteBefore(2);

        assertEquals(List.of(TIMED_OUT), answers);
    }

    @Test
    void aNewLeaderAsksForARetryOfOffsetsThatMayBeCommitted() {
        addFollower(List.of(SELF, 2));
        broker.append(0);
        broker.universe.run(SECOND);
        long end = shard.partition(TOPIC, 0).log().endOffset();
        deleteBefore(end);

        change(PartitionChangeRecord.DEFAULT.withLeader(SELF));
        deleteBefore(end);
        deleteBefore(end + 1);

        assertEquals(List.of(Errors.OFFSET_OUT_OF_RANGE, Errors.LEADER_NOT_AVAILABLE, Errors.OFFSET_OUT_OF_RANGE),
                answers.stream().map(DeleteRecordsResponse.Partition::errorCode).toList());
    }
}
