package moldau.state.transaction;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.ObjIntConsumer;
import moldau.base.NotReplayed;
import moldau.state.Decision;
import moldau.state.Machine;
import moldau.wire.message.AddPartitionsToTxnRequest;
import moldau.wire.message.AddPartitionsToTxnResponse;
import moldau.wire.message.DescribeTransactionsResponse;
import moldau.wire.message.EndTxnRequest;
import moldau.wire.message.EndTxnResponse;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.message.InitProducerIdResponse;
import moldau.wire.message.ListTransactionsRequest;
import moldau.wire.message.ListTransactionsResponse;
import moldau.wire.record.TransactionLogValue;

/// The coordinator of the transactional ids that map to one partition of `__transaction_state`.
///
/// Each API has one method, which returns a [Decision]. The caller sets the time before each request ([#calendar]), and
/// supplies a new producer id if [#needsProducerId] or [#needsNextProducerId] says so. Once the record of a [#prepared]
/// transaction is committed, the caller writes its markers and then calls [#completed].
public final class TransactionCoordinator implements Machine<TransactionRecord> {
    /// The client transaction version of a producer whose epoch is bumped with every transaction (KIP-890).
    public static final short EPOCH_FOR_EACH = 2;

    private final TransactionLimits limits;
    private final TransactionalIds ids = new TransactionalIds();
    private final InitProducerIdHandler instances;
    private final AddPartitionsHandler joins;
    private final EndTxnHandler endTxn;
    private final Descriptions descriptions;

    @NotReplayed("Only a leader is active.")
    private boolean active;
    @NotReplayed("Only a leader reports events.")
    private ObjIntConsumer<String> timedOut = (_, _) -> {};
    @NotReplayed("Each leader reads its own clock.")
    private long wallAheadMs;
    @NotReplayed("Each leader reads its own clock.")
    private long wallMs;
    @NotReplayed("Timers start again with each leader.")
    private long timeoutCheckMs = NEVER;
    @NotReplayed("Timers start again with each leader.")
    private long expiryCheckMs = NEVER;

    public TransactionCoordinator(TransactionLimits limits) {
        this.limits = limits;
        instances = new InitProducerIdHandler(ids, limits);
        joins = new AddPartitionsHandler(ids);
        endTxn = new EndTxnHandler(ids);
        descriptions = new Descriptions(ids);
    }

    /// Sets the current time, by the monotonic clock and by the wall clock.
    public void calendar(long nowMs, long wallMs) {
        this.wallMs = wallMs;
        wallAheadMs = wallMs - nowMs;
    }

    /// Whether InitProducerId needs a producer id nobody has had.
    public boolean needsProducerId(String transactionalId) {
        return instances.needsProducerId(transactionalId);
    }

    /// As [#needsProducerId], for EndTxn.
    public boolean needsNextProducerId(String transactionalId) {
        return endTxn.needsProducerId(transactionalId);
    }

    /// @param freshId a producer id nobody has had; -1 if none is needed
    public Decision<TransactionRecord, InitProducerIdResponse> initProducerId(
            InitProducerIdRequest request, int version, long freshId) {
        return instances.init(request, version, freshId, wallMs);
    }

    /// @param byLeader whether it is the partition's leader who asks, on behalf of a producer of KIP-890
    public Decision<TransactionRecord, AddPartitionsToTxnResponse.Transaction> addPartitions(
            AddPartitionsToTxnRequest.Transaction request, boolean byLeader) {
        return joins.join(request, byLeader ? EPOCH_FOR_EACH : 0, wallMs);
    }

    /// @param freshId as in [#initProducerId]
    public Decision<TransactionRecord, EndTxnResponse> end(EndTxnRequest request, int version, long freshId) {
        return endTxn.end(request, version, freshId, wallMs);
    }

    /// The transactions that are decided and not complete, oldest first.
    public Collection<Prepared> prepared() {
        return ids.prepared();
    }

    /// Completes a transaction after its markers have been written to all partitions.
    ///
    /// @return a decision whose answer is false if the transaction has already moved on
    public Decision<TransactionRecord, Boolean> completed(Prepared transaction) {
        String id = transaction.transactionalId();
        TransactionLogValue value = ids.get(id);
        if (value != transaction.value()) return Decision.answer(false);
        TransactionLogValue complete = EndTxnHandler.completed(value, wallMs).withLastProducerEpoch(ids.lastEpoch(id));
        return Decision.of(List.of(new TransactionRecord(id, complete)), true);
    }

    public Decision<TransactionRecord, DescribeTransactionsResponse.Transaction> describe(String transactionalId) {
        return Decision.answer(descriptions.describe(transactionalId));
    }

    /// The transactional ids of this partition; a broker's answer has those of all partitions it leads.
    public Decision<TransactionRecord, ListTransactionsResponse> list(ListTransactionsRequest request) {
        return Decision.answer(descriptions.list(request, wallMs));
    }

    @Override
    public void apply(TransactionRecord record, long offset) {
        ids.apply(record, offset);
    }

    @Override
    public void activate(long nowMs) {
        active = true;
        timeoutCheckMs = nowMs + limits.timeoutCheckMs();
        expiryCheckMs = nowMs + limits.expiryCheckMs();
    }

    @Override
    public Decision<TransactionRecord, ?> tick(long nowMs) {
        wallMs = nowMs + wallAheadMs;
        var records = new ArrayList<TransactionRecord>();
        if (timeoutCheckMs <= nowMs) {
            abortTimedOut(records);
            timeoutCheckMs = nowMs + again(records, limits.timeoutCheckMs());
        }
        if (expiryCheckMs <= nowMs) {
            forgetIdle(records);
            expiryCheckMs = nowMs + again(records, limits.expiryCheckMs());
        }
        return Decision.<TransactionRecord, Void>later(records).divisible();
    }

    private static int again(List<TransactionRecord> records, int intervalMs) {
        return records.size() < TransactionLimits.RECORDS_MAX ? intervalMs : TransactionLimits.RETRY_MS;
    }

    /// @param listener gets the id and the timeout of each transaction that is aborted for that
    public void onTimeout(ObjIntConsumer<String> listener) {
        timedOut = listener;
    }

    private void abortTimedOut(List<TransactionRecord> records) {
        for (Map.Entry<String, TransactionLogValue> each : ids.all().entrySet()) {
            TransactionLogValue value = each.getValue();
            boolean over = TransactionalIds.state(value) == TransactionState.ONGOING
                    && value.transactionStartTimestampMs() + value.transactionTimeoutMs() < wallMs;
            if (!over) continue;
            timedOut.accept(each.getKey(), value.transactionTimeoutMs());
            records.add(new TransactionRecord(each.getKey(), EndTxnHandler.fenced(value, wallMs)));
            if (records.size() >= TransactionLimits.RECORDS_MAX) return;
        }
    }

    private void forgetIdle(List<TransactionRecord> records) {
        for (Map.Entry<String, TransactionLogValue> each : ids.all().entrySet()) {
            if (records.size() >= TransactionLimits.RECORDS_MAX) return;
            TransactionLogValue value = each.getValue();
            TransactionState state = TransactionalIds.state(value);
            boolean idle = state != TransactionState.ONGOING && !state.isPrepared()
                    && value.transactionLastUpdateTimestampMs() + limits.idExpirationMs() <= wallMs;
            if (idle) records.add(new TransactionRecord(each.getKey(), null));
        }
    }

    @Override
    public long nextDeadlineMs() {
        return active ? Math.min(timeoutCheckMs, expiryCheckMs) : NEVER;
    }

    @Override
    public void checkInvariants() {
        ids.all().forEach((id, value) -> {
            if (value.producerId() < 0 || value.producerEpoch() < 0) throw new AssertionError(id + ": " + value);
            boolean prepared = ids.prepared().stream().anyMatch(each -> each.value() == value);
            if (prepared != TransactionalIds.state(value).isPrepared()) {
                throw new AssertionError(id + " would hang: " + value);
            }
        });
    }
}
