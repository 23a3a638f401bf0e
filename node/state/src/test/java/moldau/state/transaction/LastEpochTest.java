package moldau.state.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import moldau.state.Decision;
import moldau.wire.Errors;
import moldau.wire.message.AddPartitionsToTxnRequest;
import moldau.wire.message.EndTxnRequest;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.record.TransactionLogValue;
import org.junit.jupiter.api.Test;

/// The largest epoch only fences. No producer is given it, but a faulty client can guess it.
class LastEpochTest {
    private static final long PRODUCER = 7;

    private final CoordinatorStage stage = new CoordinatorStage();

    private void stored(TransactionState state) {
        stage.log.records.add(new TransactionRecord("shop", TransactionLogValue.DEFAULT.withProducerId(PRODUCER)
                .withProducerEpoch(Short.MAX_VALUE).withPreviousProducerId(-1).withNextProducerId(-1)
                .withTransactionTimeoutMs(1_000).withTransactionStatus(state.id())
                .withTransactionPartitions(List.of())));
        stage.committedEnd = 1;
        stage.failOver(1);
    }

    private <A> A ask(Supplier<Decision<TransactionRecord, A>> question) {
        var answers = new ArrayList<A>();
        stage.ask(question, answers::add);
        return answers.getFirst();
    }

    private short end() {
        return ask(() -> stage.coordinator.end(new EndTxnRequest("shop", PRODUCER, Short.MAX_VALUE, true), 5, 8))
                .errorCode();
    }

    @Test
    void noTransactionBeginsOrEndsInIt() {
        stored(TransactionState.COMPLETE_ABORT);
        var topic = AddPartitionsToTxnRequest.Topic.DEFAULT.withName("orders").withPartitions(List.of(0));

        var answer = ask(() -> stage.coordinator.addPartitions(
                new AddPartitionsToTxnRequest.Transaction("shop", PRODUCER, Short.MAX_VALUE, false, List.of(topic)),
                false));

        assertEquals(Errors.PRODUCER_FENCED,
                answer.topicResults().getFirst().resultsByPartition().getFirst().partitionErrorCode());
        assertEquals(Errors.PRODUCER_FENCED, end());
    }

    @Test
    void oneThatIsInTheLogIsAbortedAndItsIdGetsANewProducer() {
        stored(TransactionState.ONGOING);
        assertEquals(Errors.PRODUCER_FENCED, end());

        stage.pass(20_000);

        Prepared abort = stage.decided().getFirst();
        assertFalse(abort.committed());
        assertEquals(Short.MAX_VALUE, abort.value().producerEpoch());
        ask(() -> stage.coordinator.completed(abort));
        var next = ask(() -> stage.coordinator.initProducerId(
                InitProducerIdRequest.DEFAULT.withTransactionalId("shop").withTransactionTimeoutMs(1_000), 4, 8));
        assertEquals(List.of(8L, (short) 0), List.of(next.producerId(), next.producerEpoch()));
    }
}
