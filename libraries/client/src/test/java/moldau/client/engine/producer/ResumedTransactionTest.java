package moldau.client.engine.producer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import moldau.client.Refused;
import moldau.client.engine.producer.TransactionEffect.Ask;
import moldau.client.engine.producer.TransactionEffect.Call;
import moldau.client.engine.producer.TransactionEffect.Return;
import moldau.wire.Errors;
import org.junit.jupiter.api.Test;

/// A producer ends transactions that others began, as the sinks of Flink and Hazelcast do after a restart.
class ResumedTransactionTest {
    private static final CoordinatorAnswer GRANTED = new CoordinatorAnswer(null, 7, (short) 1, false);

    private final TransactionMachine machine = new TransactionMachine("unused", false);

    @Test
    void aCommittedTransactionCannotBeAborted() {
        resume("committed");

        TransactionFailure failure = result(machine.abort(), refusal(Errors.INVALID_TXN_STATE));

        assertEquals(Errors.INVALID_TXN_STATE, assertInstanceOf(Refused.class, failure.why()).code());
    }

    @Test
    void aRefusedCommitDoesNotStopTheNextTransactionalId() {
        for (short error : new short[] {Errors.PRODUCER_FENCED, Errors.INVALID_TXN_STATE}) {
            resume("lost");
            assertTrue(result(machine.commit(), refusal(error)).isFatal());
            assertThrows(TransactionFailure.class, machine::init);

            resume("open");

            assertNull(result(machine.commit(), GRANTED));
        }
    }

    @Test
    void aProducerThatWasClosedDuringACommitDoesNotStartOver() {
        resume("open");
        machine.commit();
        machine.advance();
        machine.stop(new IllegalStateException("closed"));

        assertThrows(TransactionFailure.class, () -> resume("next"));
    }

    private void resume(String transactionalId) {
        machine.startOver(transactionalId, true);
        machine.resume(7, (short) 1);
    }

    private TransactionFailure result(Call call, CoordinatorAnswer answer) {
        assertInstanceOf(Ask.class, machine.advance().getLast());
        machine.answered(answer);
        Return done = assertInstanceOf(Return.class, machine.advance().getLast());
        machine.heard(call);
        return done.failure();
    }

    private static CoordinatorAnswer refusal(short error) {
        return CoordinatorAnswer.failed(new Refused(error, "the transaction", null));
    }
}
