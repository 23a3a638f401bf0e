package moldau.broker.coordinator;

import java.nio.ByteBuffer;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import moldau.base.Printable;
import moldau.base.metrics.Durations;
import moldau.broker.partition.Component;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.state.Decision;
import moldau.state.Reply;
import moldau.state.cluster.ClusterDelta;
import moldau.state.cluster.Features;
import moldau.state.transaction.TransactionCoordinator;
import moldau.state.transaction.TransactionLimits;
import moldau.state.transaction.TransactionRecord;
import moldau.state.transaction.TransactionRecords;
import moldau.wire.Errors;
import moldau.wire.WireWriter;
import moldau.wire.message.AddPartitionsToTxnRequest;
import moldau.wire.message.AddPartitionsToTxnResponse;
import moldau.wire.message.EndTxnRequest;
import moldau.wire.message.EndTxnResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The transaction coordinators of one shard: one for each partition of `__transaction_state` that we
/// lead there. On the shard's loop.
public final class TransactionCoordinators implements Component {

    private static final Logger LOG = LoggerFactory.getLogger(TransactionCoordinators.class);

    /// How long a write may wait for replication. Producers wait at least this long for a response.
    private static final int COMMIT_TIMEOUT_MS = 30_000;
    private static final long NO_ID = -1;

    private final Shard shard;
    private final ProducerIds producerIds;
    private final MarkerSender markers;
    private final CommitPauses pauses;
    private final Coordinators<TransactionRecord, TransactionCoordinator> coordinators;

    /// An operation on one coordinator.
    ///
    /// @param <A> the type of its result
    public interface Question<A> {
        /// @param freshId an unused producer id if one was needed, otherwise -1
        Decision<TransactionRecord, A> ask(TransactionCoordinator coordinator, long freshId);
    }

    /// @param transport sends markers to the leaders of partitions
    public TransactionCoordinators(
            Shard shard, TransactionLimits limits, ProducerIds producerIds, MarkerSender.Transport transport,
            MissedMarkers missed, BiConsumer<Partition, RuntimeException> cannotLoad) {
        this.shard = shard;
        this.producerIds = producerIds;
        this.markers = new MarkerSender(shard, transport, missed);
        this.coordinators = new Coordinators<>(shard, CoordinatorTopics.TRANSACTIONS, new Format(shard),
                () -> new TransactionCoordinator(limits), COMMIT_TIMEOUT_MS, cannotLoad);
        this.pauses = new CommitPauses(shard, coordinators);
    }

    public CommitPauses pauses() {
        return pauses;
    }

    @Override
    public void leads(Partition partition) {
        coordinators.leads(partition, hosted -> {
            hosted.machine().calendar(shard.clock().nowMs(), shard.clock().wallMs());
            hosted.machine().onTimeout((id, timeoutMs) -> LOG.info(
                    "Aborting the transaction of {}: it has been open for over {} ms", Printable.of(id), timeoutMs));
            markers.follow(hosted);
        });
    }

    @Override
    public void follows(Partition partition) {
        coordinators.follows(partition);
    }

    @Override
    public void stop() {
        coordinators.stop();
    }

    @Override
    public void leadsNoMore(Partition partition) {
        coordinators.leadsNoMore(partition);
    }

    @Override
    public void applied(ClusterDelta delta) {
        markers.applied();
    }

    /// Asks the coordinator of a partition; the reply comes on this shard's loop.
    public <A> void ask(int partition, Reply<A> reply, Question<A> question) {
        callCoordinator(partition, reply, question, NO_ID);
    }

    /// As [#ask], for operations that may need a new producer id.
    ///
    /// @param needsId decides that from the coordinator's current state
    public <A> void ask(
            int partition, Reply<A> reply, Predicate<TransactionCoordinator> needsId, Question<A> question) {
        withFreshId(partition, needsId, id -> callCoordinator(partition, reply, question, id));
    }

    /// Commits or aborts a transaction. A commit waits for the end of any [CommitPauses].
    public void end(int partition, EndTxnRequest request, int version, Reply<EndTxnResponse> reply) {
        withFreshId(partition, it -> it.needsNextProducerId(request.transactionalId()), id -> {
            Runnable decide =
                    () -> callCoordinator(partition, reply, (it, freshId) -> it.end(request, version, freshId), id);
            if (request.committed()) pauses.admit(decide);
            else decide.run();
        });
    }

    private void withFreshId(int partition, Predicate<TransactionCoordinator> needsId, LongConsumer then) {
        var hosted = coordinators.at(partition);
        if (hosted == null || !hosted.isActive() || !needsId.test(hosted.machine())) {
            then.accept(NO_ID);
            return;
        }
        producerIds.next((id, error) -> then.accept(error == Errors.NONE ? id : NO_ID));
    }

    /// Adds partitions to a transaction, or verifies that they are in it. Unknown partitions are rejected by this
    /// shard's metadata, which is also used to send the markers.
    ///
    /// @param byLeader whether the request comes from the partition's leader
    public void addPartitions(
            int partition, AddPartitionsToTxnRequest.Transaction asked, boolean byLeader,
            Reply<AddPartitionsToTxnResponse.Transaction> reply) {
        AddPartitionsToTxnResponse.Transaction refused = refusalOfUnknown(asked);
        if (refused != null) reply.answer(refused);
        else ask(partition, reply, (coordinator, _) -> coordinator.addPartitions(asked, byLeader));
    }

    /// @return null if all partitions exist, as far as this shard knows
    public AddPartitionsToTxnResponse.Transaction refusalOfUnknown(AddPartitionsToTxnRequest.Transaction asked) {
        return AddPartitionsCheck.refusal(asked, shard.image());
    }

    private <A> void callCoordinator(int partition, Reply<A> reply, Question<A> question, long freshId) {
        coordinators.ask(partition, reply, machine -> _ -> {
            machine.calendar(shard.clock().nowMs(), shard.clock().wallMs());
            return question.ask(machine, freshId);
        });
    }

    private record Format(Shard shard) implements RecordFormat<TransactionRecord> {
        @Override
        public TransactionRecord read(ByteBuffer key, ByteBuffer value) {
            return TransactionRecords.read(key, value);
        }

        @Override
        public void writeKey(TransactionRecord record, WireWriter out) {
            TransactionRecords.writeKey(record, out);
        }

        @Override
        public boolean writeValue(TransactionRecord record, WireWriter out) {
            if (record.value() == null) return false;
            TransactionRecords.writeValue(record, out, shard.image().feature(Features.TRANSACTION));
            return true;
        }
    }

    /// How long the partitions took to load, since this broker started.
    public Durations loadTimes() {
        return coordinators.loadTimes();
    }
}
