package moldau.broker.coordinator;

import static moldau.broker.partition.TwoLoops.SELF;
import static moldau.broker.partition.TwoLoops.TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import moldau.base.Task;
import moldau.base.sim.Weather;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.partition.TwoLoops;
import moldau.log.Origin;
import moldau.state.cluster.KeptTopics;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.record.ConfigRecord;
import moldau.wire.record.PartitionChangeRecord;
import org.junit.jupiter.api.Test;

/// A topic is deleted and undeleted twice, each time during a transaction of the same producer. The first transaction
/// aborts and the second commits. The leader must choose the second outcome, also when the record is deleted whose
/// leader epoch tells the two apart (I35).
class MissedMarkersTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long PRODUCER = 5;
    private static final int RECORDS = 2;

    private final TwoLoops broker = new TwoLoops(1, Weather.CALM);
    private final Shard shard = broker.shard(0);
    private final Partition partition = shard.partition(TOPIC, 0);
    private final MissedMarkers markers = new MissedMarkers(SELF, shard, null, () -> 1);

    @Test
    void aTransactionWhoseFirstRecordIsDeletedGetsItsOwnOutcome() {
        undeleteWithOutcome(0, false);
        writeInTransaction(0);
        run(() -> partition.raiseStart(1));

        undeleteWithOutcome(0, true);

        assertCommitted();
    }

    @Test
    void aTransactionWhoseRecordsAreAllDeletedSkipsTheOutcomeOfAnOlderProducerEpoch() {
        undeleteWithOutcome(0, false);
        writeInTransaction(1);
        run(() -> partition.raiseStart(RECORDS));

        undeleteWithOutcome(1, true);

        assertCommitted();
    }

    private void assertCommitted() {
        assertEquals(RECORDS + 1, partition.log().endOffset(), "one marker follows the records");
        assertEquals(RECORDS + 1, partition.log().lastStableOffset());
        assertEquals(List.of(), partition.log().abortedTransactions(0, RECORDS + 1));
    }

    /// What a leader sees of an undelete: a new leader epoch, and the outcome that was stored meanwhile.
    private void undeleteWithOutcome(int producerEpoch, boolean isCommitted) {
        int leaderEpoch = partition.leaderEpoch() + 1;
        broker.metadata.apply(ConfigRecord.DEFAULT.withResourceType(KeptTopics.RESOURCE.type())
                .withResourceName(KeptTopics.RESOURCE.name())
                .withName("outcome/" + TOPIC + "/" + PRODUCER + "/" + leaderEpoch)
                .withValue(Long.MAX_VALUE + " " + producerEpoch + " " + isCommitted));
        broker.metadata.apply(PartitionChangeRecord.DEFAULT.withTopicId(TOPIC).withPartitionId(0).withLeader(SELF));
        broker.publish();
        broker.universe.run(SECOND);
        assertEquals(leaderEpoch, partition.leaderEpoch());
        run(() -> markers.leads(partition));
    }

    private void writeInTransaction(int producerEpoch) {
        var batch = new BatchBuilder();
        for (int i = 0; i < RECORDS; i++) batch.append(1_000, null, new byte[10]);
        Head head = Head.DEFAULT.withProducer(PRODUCER, (short) producerEpoch, 0).withTransactional(true);
        run(() -> {
            partition.append(batch.build(head), Origin.CLIENT);
            shard.whenWritten(() -> { });
        });
    }

    private void run(Task step) {
        broker.on(shard.loop(), step);
        broker.universe.run(SECOND);
    }
}
