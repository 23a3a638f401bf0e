package moldau.client.engine.producer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.producer.TransactionEffect.Ask;
import moldau.client.engine.producer.TransactionEffect.Call;
import moldau.client.engine.producer.TransactionEffect.End;
import moldau.client.engine.producer.TransactionEffect.Return;
import moldau.wire.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Offsets that are offered to a transaction, and that the group refuses because its generation has ended. A commit
/// without them would have the input processed twice, so only a program that knows of the refusal may ask for one.
class OfferedOffsetsTest {
    private final TransactionMachine machine = new TransactionMachine("t", true);
    private Call offer;

    @BeforeEach
    @SuppressWarnings("removal")
    void offer() {
        Call init = machine.init();
        machine.advance();
        machine.answered(new CoordinatorAnswer(null, 7, (short) 1, true));
        machine.advance();
        machine.heard(init);
        offer = machine.offerOffsets(Map.of(new TopicPartition("in", 0), new OffsetAndMetadata(5)),
                new ConsumerGroupMetadata("g", 1, "m", Optional.empty()));
        assertInstanceOf(Ask.class, machine.advance().getLast());
    }

    private List<TransactionEffect> refuse() {
        machine.answered(CoordinatorAnswer.failed(new Refused(Errors.ILLEGAL_GENERATION, "group g", null)));
        return machine.advance();
    }

    @Test
    void aRefusalThatTheProgramHasHeardLeavesTheTransactionOpen() {
        refuse();
        machine.heard(offer);

        machine.commit();

        assertEquals(new End(true), assertInstanceOf(Ask.class, machine.advance().getLast()).question());
    }

    @Test
    void aRefusalDuringTheCommitFailsIt() {
        Call commit = machine.commit();

        List<TransactionEffect> effects = refuse();

        assertTrue(effects.stream().anyMatch(it -> it instanceof Return done && done.call() == commit
                && done.failure() != null), effects::toString);
    }

    @Test
    void aRefusalAfterTheOfferHasTimedOutFailsTheCommit() {
        refuse();

        assertThrows(TransactionFailure.class, machine::commit);

        machine.abort();
        assertEquals(new End(false), assertInstanceOf(Ask.class, machine.advance().getLast()).question());
    }
}
