package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.sim.SimDisk;
import moldau.broker.coordinator.CoordinatorTopics;
import moldau.trials.simulation.Profile.Shape;
import moldau.wire.Errors;
import moldau.wire.message.AddPartitionsToTxnRequest;
import moldau.wire.message.AddPartitionsToTxnResponse;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.EndTxnRequest;
import moldau.wire.message.EndTxnResponse;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.message.InitProducerIdResponse;
import moldau.wire.message.InitializeShareGroupStateRequest;
import moldau.wire.message.InitializeShareGroupStateResponse;
import moldau.wire.message.OffsetCommitRequest;
import moldau.wire.message.OffsetCommitResponse;
import moldau.wire.message.OffsetFetchRequest;
import moldau.wire.message.OffsetFetchResponse;
import moldau.wire.message.Request;
import moldau.wire.message.TxnOffsetCommitRequest;
import moldau.wire.message.TxnOffsetCommitResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The internal topics are flushed also on nodes with `replicated`, so a topic's `fsync` covers its transactions and
/// offsets (I17).
class FlushedTopicTest extends ReplicasFixture {
    private static final String PLAIN = "clicks";
    private static final String OFFSETS = CoordinatorTopics.OFFSETS;
    private static final String TRANSACTIONS = CoordinatorTopics.TRANSACTIONS;
    private static final String SHARE_STATE = CoordinatorTopics.SHARES;
    private static final String ID = "cashier";

    private long producerId;
    private short epoch;

    @BeforeEach
    void start() {
        settings.putAll(Map.of("min.insync.replicas", "2", "transaction.partition.verification.enable", "true",
                "moldau.durability", "replicated"));
        create("moldau.durability=fsync");
        createLedBy(PLAIN, 1, 2, 3);
        createLedBy(OFFSETS, 2, 3, 1);
        createLedBy(TRANSACTIONS, 3, 1, 2);
        initProducer();
    }

    @ParameterizedTest
    @ValueSource(strings = {TOPIC, PLAIN})
    void anOffsetSurvivesAPowerFailureOfAllBrokers(String topic) {
        commit(topic, 7);

        assertTrue(isFlushed(OFFSETS));
        cutPower();
        assertEquals(7, committed(topic));
    }

    @Test
    void theStateOfAQueueIsFlushed() {
        createLedBy(SHARE_STATE, 1, 2, 3);
        var topic = new InitializeShareGroupStateRequest.Topic(
                topicId(PLAIN), List.of(InitializeShareGroupStateRequest.Partition.DEFAULT));

        insist(SHARE_STATE, new InitializeShareGroupStateRequest("workers", List.of(topic)),
                (InitializeShareGroupStateResponse it) -> it.results().getFirst().partitions().getFirst().errorCode());

        assertTrue(size(1, SHARE_STATE) > 0 && isFlushed(SHARE_STATE));
    }

    @Test
    void eachStepOfATransactionIsFlushed() {
        add(TOPIC);
        assertTrue(isFlushed(TRANSACTIONS));
        commitInTransaction(PLAIN, 7);
        assertTrue(isFlushed(OFFSETS));
        commitInTransaction(PLAIN, 8);
        assertTrue(isFlushed(OFFSETS));
        end();
        universe.run(SECOND);

        assertTrue(isFlushed(OFFSETS));
        cutPower();
        assertEquals(8, committed(PLAIN));
    }

    @Test
    void offsetsThatComeBeforeTheFirstRecordAreFlushed() {
        commitInTransaction(PLAIN, 7);
        assertTrue(isFlushed(OFFSETS));
        add(TOPIC);
        end();

        cutPower();
        assertEquals(7, committed(PLAIN));
    }

    @Test
    void aReplicaFlushesWhatItHasMissedBeforeItIsInSync() {
        stop(1);
        commit(TOPIC, 7);

        start(1);
        await(() -> partition(OFFSETS).isr().has(1));

        assertTrue(isFlushed(OFFSETS));
    }

    /// These seeds cut the power of all machines at once.
    @Test
    @Tag("long")
    void groupsTransactionsAndQueuesHoldUnderAllFaults() {
        for (long seed : List.of(0x100L, 0x101L)) {
            Report report = Simulation.run(Plan.of(seed, Profile.drawn(seed, Shape.everything(seed)).flushedByTopic()));

            assertTrue(report.held(), () -> "./moldau simulate run " + seed + " --shape flushed\n" + report);
        }
    }

    private void createLedBy(String topic, Integer... replicas) {
        askController(CreateTopicsRequest.DEFAULT.withTopics(List.of(CreateTopicsRequest.Topic.DEFAULT.withName(topic)
                .withNumPartitions(-1).withReplicationFactor((short) -1)
                .withAssignments(List.of(new CreateTopicsRequest.Assignment(0, List.of(replicas)))))));
    }

    private void cutPower() {
        for (int id = 1; id <= 3; id++) host(id).cutPower();
        start(1, 2, 3);
        await(() -> partition(OFFSETS).isr().size() == 3 && partition(TRANSACTIONS).isr().size() == 3);
    }

    private boolean isFlushed(String topic) {
        int size = (int) size(partition(topic).leader(), topic);
        return IntStream.of(1, 2, 3)
                .allMatch(id -> isDurable(disk(id), segment(topic), size));
    }

    /// Whether each byte is on the platter, in its segment or in the journal.
    private static boolean isDurable(SimDisk disk, Path segment, int size) {
        int flushed = Math.max(0, disk.readPlatter(segment, 0, ByteBuffer.allocate(size)));
        JournaledBytes journaled = JournaledBytes.of(disk, segment);
        return IntStream.range(flushed, size).allMatch(at -> journaled.read(at, ByteBuffer.allocate(1)));
    }

    private long size(int broker, String topic) {
        try (Disk.File file = disk(broker).open(segment(topic), Disk.Mode.READ)) {
            return file.size();
        }
    }

    private static Path segment(String topic) {
        return new Path(topic + "-0").child("00000000000000000000.log");
    }

    private void initProducer() {
        InitProducerIdResponse answer = insist(TRANSACTIONS, InitProducerIdRequest.DEFAULT.withTransactionalId(ID)
                .withTransactionTimeoutMs(600_000), InitProducerIdResponse::errorCode);
        producerId = answer.producerId();
        epoch = answer.producerEpoch();
    }

    private void add(String topic) {
        var partition = AddPartitionsToTxnRequest.Topic.DEFAULT.withName(topic).withPartitions(List.of(0));
        var asked = new AddPartitionsToTxnRequest.Transaction(ID, producerId, epoch, false, List.of(partition));
        insist(TRANSACTIONS, AddPartitionsToTxnRequest.DEFAULT.withTransactions(List.of(asked)),
                (AddPartitionsToTxnResponse it) -> it.resultsByTransaction().getFirst().topicResults().getFirst()
                        .resultsByPartition().getFirst().partitionErrorCode());
    }

    private void end() {
        var commit = new EndTxnRequest(ID, producerId, epoch, true);
        epoch = insist(TRANSACTIONS, commit, EndTxnResponse::errorCode).producerEpoch();
    }

    private void commit(String topic, long offset) {
        var row = OffsetCommitRequest.Topic.DEFAULT.withName(topic).withTopicId(topicId(topic))
                .withPartitions(List.of(OffsetCommitRequest.Partition.DEFAULT.withCommittedOffset(offset)));
        insist(OFFSETS, OffsetCommitRequest.DEFAULT.withGroupId(ID).withTopics(List.of(row)),
                (OffsetCommitResponse it) -> it.topics().getFirst().partitions().getFirst().errorCode());
    }

    private void commitInTransaction(String topic, long offset) {
        var row = TxnOffsetCommitRequest.Topic.DEFAULT.withName(topic).withTopicId(topicId(topic))
                .withPartitions(List.of(TxnOffsetCommitRequest.Partition.DEFAULT.withCommittedOffset(offset)));
        insist(OFFSETS, TxnOffsetCommitRequest.DEFAULT.withTransactionalId(ID).withGroupId(ID)
                        .withProducerId(producerId).withProducerEpoch(epoch).withTopics(List.of(row)),
                (TxnOffsetCommitResponse it) -> it.topics().getFirst().partitions().getFirst().errorCode());
    }

    private long committed(String topic) {
        var row = OffsetFetchRequest.GroupTopic.DEFAULT.withName(topic).withTopicId(topicId(topic))
                .withPartitionIndexes(List.of(0));
        var group = OffsetFetchRequest.Group.DEFAULT.withGroupId(ID).withTopics(List.of(row));
        return insist(OFFSETS, OffsetFetchRequest.DEFAULT.withGroups(List.of(group)).withRequireStable(true),
                (OffsetFetchResponse it) -> it.groups().getFirst().errorCode() != Errors.NONE
                        ? it.groups().getFirst().errorCode()
                        : it.groups().getFirst().topics().getFirst().partitions().getFirst().errorCode())
                .groups().getFirst().topics().getFirst().partitions().getFirst().committedOffset();
    }

    /// Asks the coordinator until it gives no error.
    @SuppressWarnings("unchecked")
    private <A> A insist(String coordinators, Request request, ToIntFunction<A> error) {
        for (int attempt = 0; ; attempt++) {
            // A power failure leaves a dead connection behind.
            var asked = post(partition(coordinators).leader(), request).exceptionally(_ -> null);
            await(asked::isDone);
            A answer = (A) asked.join();
            int code = answer == null ? Errors.NETWORK_EXCEPTION : error.applyAsInt(answer);
            if (code == Errors.NONE) return answer;
            assertTrue(attempt < 100, Errors.name((short) code));
            universe.run(SECOND / 10);
        }
    }
}
