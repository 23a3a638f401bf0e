package moldau.client.engine.producer;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import moldau.client.TopicPartition;
import moldau.state.Decision;
import moldau.state.transaction.Prepared;
import moldau.state.transaction.TransactionCoordinator;
import moldau.state.transaction.TransactionLimits;
import moldau.state.transaction.TransactionRecord;
import moldau.wire.Errors;
import moldau.wire.message.AddPartitionsToTxnRequest;
import moldau.wire.message.EndTxnRequest;
import moldau.wire.message.EndTxnResponse;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.message.InitProducerIdResponse;

/// The brokers' side of one transactional id: the real coordinator, and partitions that know only epochs, sequences
/// and markers.
final class ModelCluster {
    static final String ID = "bank";
    /// The last one stands for the partition that keeps the group's offsets.
    static final List<TopicPartition> PARTITIONS =
            IntStream.range(0, 4).mapToObj(i -> new TopicPartition("t", i)).toList();
    static final TopicPartition OFFSETS = PARTITIONS.getLast();
    private static final int TIMEOUT_MS = 60_000;
    private static final long PRODUCER_ID = 7;

    /// A record, or the offsets of one call.
    static final class Entry {
        final TopicPartition partition;
        int sequence = -1;
        /// How often a reader of committed records sees it.
        int seen;

        Entry(TopicPartition partition) {
            this.partition = partition;
        }
    }

    private static final class Log {
        final List<Entry> open = new ArrayList<>();
        short epoch = -1;
        int nextSequence;

        void reach(short newer) {
            if (newer <= epoch) return;
            epoch = newer;
            nextSequence = 0;
        }
    }

    private final TransactionCoordinator coordinator = new TransactionCoordinator(TransactionLimits.DEFAULT);
    private final List<Log> logs = PARTITIONS.stream().map(_ -> new Log()).toList();
    private long offset;
    private long nowMs;

    ModelCluster() {
        coordinator.activate(nowMs);
    }

    private <A> A decide(Decision<TransactionRecord, A> decision) {
        for (TransactionRecord each : decision.records()) coordinator.apply(each, offset++);
        return decision.next() == null ? decision.answer() : decide(decision.next().decide());
    }

    InitProducerIdResponse init(long producerId, short epoch) {
        return decide(coordinator.initProducerId(InitProducerIdRequest.DEFAULT.withTransactionalId(ID)
                .withTransactionTimeoutMs(TIMEOUT_MS).withProducerId(producerId).withProducerEpoch(epoch),
                5, PRODUCER_ID));
    }

    EndTxnResponse end(short epoch, boolean isCommit, boolean hasOwnEpoch) {
        return decide(coordinator.end(new EndTxnRequest(ID, PRODUCER_ID, epoch, isCommit), hasOwnEpoch ? 5 : 4, -1));
    }

    short add(short epoch, List<TopicPartition> partitions) {
        return join(epoch, partitions, false, false);
    }

    private short join(short epoch, List<TopicPartition> partitions, boolean verifies, boolean byLeader) {
        var topic = AddPartitionsToTxnRequest.Topic.DEFAULT.withName("t").withPartitions(
                partitions.stream().map(TopicPartition::partition).toList());
        var asked = new AddPartitionsToTxnRequest.Transaction(ID, PRODUCER_ID, epoch, verifies, List.of(topic));
        return decide(coordinator.addPartitions(asked, byLeader))
                .topicResults().getFirst().resultsByPartition().getFirst().partitionErrorCode();
    }

    /// @param sequence -1 for offsets, which have none
    short write(Entry entry, short epoch, int sequence, boolean hasOwnEpoch) {
        Log log = logs.get(entry.partition.partition());
        if (epoch < log.epoch) return Errors.INVALID_PRODUCER_EPOCH;
        short joined = join(epoch, List.of(entry.partition), !hasOwnEpoch, hasOwnEpoch);
        if (joined == Errors.PRODUCER_FENCED) return Errors.INVALID_PRODUCER_EPOCH;
        if (joined != Errors.NONE) return joined;
        log.reach(epoch);
        if (sequence > log.nextSequence) return Errors.OUT_OF_ORDER_SEQUENCE_NUMBER;
        if (sequence < 0 ? log.open.contains(entry) : sequence < log.nextSequence) return Errors.NONE;
        log.nextSequence = Math.max(log.nextSequence, sequence + 1);
        log.open.add(entry);
        return Errors.NONE;
    }

    /// Partitions hear how a transaction has ended, if one has.
    void writeMarkers() {
        for (Prepared each : List.copyOf(coordinator.prepared())) {
            for (var topic : each.participants()) {
                for (int partition : topic.partitionIds()) {
                    Log log = logs.get(partition);
                    if (each.committed()) log.open.forEach(entry -> entry.seen++);
                    log.open.clear();
                    log.reach(each.value().producerEpoch());
                }
            }
            decide(coordinator.completed(each));
        }
    }

    /// So much time passes that an open transaction is aborted.
    void timeOut() {
        nowMs += 2L * TIMEOUT_MS;
        decide(coordinator.tick(nowMs));
    }

    boolean hasOpenRecords() {
        return logs.stream().anyMatch(each -> !each.open.isEmpty());
    }
}
