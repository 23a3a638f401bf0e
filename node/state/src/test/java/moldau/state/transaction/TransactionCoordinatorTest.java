package moldau.state.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import moldau.base.fault.Malformed;
import moldau.state.Decision;
import moldau.wire.Errors;
import moldau.wire.WireWriter;
import moldau.wire.message.EndTxnRequest;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.message.ListTransactionsRequest;
import moldau.wire.message.ListTransactionsResponse;
import moldau.wire.record.TransactionLogValue;
import org.junit.jupiter.api.Test;

/// What a coordinator does with the transactional ids that it finds in its log. All were last used long ago.
class TransactionCoordinatorTest {
    private static final long PRODUCER = 7;

    private final CoordinatorStage stage = new CoordinatorStage();

    @Test
    void anOlderProducerCanRepeatItsCommitButNotTurnItIntoAnAbort() {
        load(1, TransactionState.ONGOING, 0);
        assertEquals(Errors.NONE, end(0, true, 4));
        assertEquals(Errors.CONCURRENT_TRANSACTIONS, end(0, true, 4));
        assertEquals(Errors.INVALID_TXN_STATE, end(0, false, 4));

        Prepared commit = stage.decided().getFirst();
        assertTrue(this.<Boolean>ask(() -> stage.coordinator.completed(commit)));
        assertFalse(this.<Boolean>ask(() -> stage.coordinator.completed(commit)));

        assertEquals(Errors.NONE, end(0, true, 4));
        assertEquals(Errors.INVALID_TXN_STATE, end(0, false, 4));
    }

    @Test
    void theLastEpochDoesNotEndBeforeThereIsANewProducerId() {
        load(1, TransactionState.COMPLETE_COMMIT, TransactionalIds.EPOCH_LAST);
        var init = InitProducerIdRequest.DEFAULT.withTransactionalId("id-0").withTransactionTimeoutMs(1_000);

        assertEquals(Errors.COORDINATOR_LOAD_IN_PROGRESS, end(TransactionalIds.EPOCH_LAST, false, 5));
        assertEquals(Errors.COORDINATOR_LOAD_IN_PROGRESS,
                ask(() -> stage.coordinator.initProducerId(init, 4, -1)).errorCode());
        assertEquals(1, stage.log.records.size());
    }

    @Test
    void moreTimeoutsThanFitIntoABatchDoNotWaitForTheNextCheck() {
        load(TransactionLimits.RECORDS_MAX + 1, TransactionState.ONGOING, 0);

        stage.pass(TransactionLimits.DEFAULT.timeoutCheckMs());
        assertEquals(TransactionLimits.RECORDS_MAX, stage.decided().size());
        stage.pass(TransactionLimits.RETRY_MS);
        assertEquals(TransactionLimits.RECORDS_MAX + 1, stage.decided().size());
    }

    @Test
    void moreIdleIdsThanFitIntoABatchDoNotWaitForTheNextCheck() {
        load(TransactionLimits.RECORDS_MAX + 1, TransactionState.COMPLETE_ABORT, 0);

        stage.pass(TransactionLimits.DEFAULT.expiryCheckMs());
        assertEquals(1, list(ListTransactionsRequest.DEFAULT).transactionStates().size());
        stage.pass(TransactionLimits.RETRY_MS);
        assertEquals(List.of(), list(ListTransactionsRequest.DEFAULT).transactionStates());
    }

    @Test
    void aListIsFilteredByStateAndPattern() {
        load(12, TransactionState.ONGOING, 0);
        var request = ListTransactionsRequest.DEFAULT.withStateFilters(List.of("Ongoing", "Asleep"));

        var response = list(request.withTransactionalIdPattern("id-1"));

        assertEquals(List.of(new ListTransactionsResponse.Transaction("id-1", PRODUCER, "Ongoing")),
                response.transactionStates());
        assertEquals(List.of("Asleep"), response.unknownStateFilters());
        assertEquals(List.of(), list(request.withStateFilters(List.of("Asleep"))).transactionStates());
        assertEquals(Errors.INVALID_REGULAR_EXPRESSION, list(request.withTransactionalIdPattern("(")).errorCode());
    }

    @Test
    void aRecordOfAnUnknownTypeIsSkippedAndAnUnknownStateIsRefused() {
        var out = new WireWriter();
        out.int16((short) 0);
        TransactionLogValue.DEFAULT.withTransactionStatus((byte) 99).write(out, 0);
        ByteBuffer value = ByteBuffer.wrap(out.toBytes());

        assertNull(TransactionRecords.read(ByteBuffer.wrap(new byte[] {0, 9, 0, 1, 'a'}), value));
        var refusal = assertThrows(Malformed.class,
                () -> TransactionRecords.read(ByteBuffer.wrap(new byte[] {0, 0, 0, 1, 'a'}), value));
        assertTrue(refusal.getMessage().contains("state 99"), refusal.getMessage());
    }

    private void load(int ids, TransactionState state, int epoch) {
        for (int i = 0; i < ids; i++) {
            stage.log.records.add(new TransactionRecord("id-" + i, TransactionLogValue.DEFAULT.withProducerId(PRODUCER)
                    .withProducerEpoch((short) epoch).withTransactionTimeoutMs(1_000).withTransactionStatus(state.id())
                    .withTransactionPartitions(List.of())));
        }
        stage.committedEnd = ids;
        stage.failOver(ids);
    }

    private short end(int epoch, boolean commits, int version) {
        var request = new EndTxnRequest("id-0", PRODUCER, (short) epoch, commits);
        return ask(() -> stage.coordinator.end(request, version, -1)).errorCode();
    }

    private ListTransactionsResponse list(ListTransactionsRequest request) {
        return ask(() -> stage.coordinator.list(request));
    }

    private <A> A ask(Supplier<Decision<TransactionRecord, A>> question) {
        var answers = new ArrayList<A>();
        stage.ask(question, answers::add);
        return answers.getFirst();
    }
}
