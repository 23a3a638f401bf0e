package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import moldau.wire.Errors;
import moldau.wire.batch.Head;
import moldau.wire.message.ProduceResponse;
import moldau.wire.message.WriteTxnMarkersRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A leader loses a closed segment that no follower has, and is then sent its batches again.
@Tag("long")
class RetryAfterLossTest extends ReplicasFixture {
    /// A record with this value shares its segment with no other.
    private static final String LARGE = "v".repeat(920);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLostBatchIsNotAcknowledged(boolean isTransactional) {
        Head head = Head.DEFAULT.withProducer(PRODUCER, (short) 0, 0).withTransactional(isTransactional);
        create();
        write("first", LARGE);
        stop(3, 2);
        assertEquals(Errors.NONE, errorOf(head));

        loseLastBatch();
        assertEquals(Errors.KAFKA_STORAGE_ERROR, errorOf(head));

        start(2, 3);
        await(() -> partition().isr().size() == 3);
        assertEquals(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, errorOf(head));

        stop(3, 2, 1);
        start(1);
        assertEquals(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, errorOf(head));
    }

    @Test
    void aLostMarkerIsWrittenAgainSoThatFollowersEndTheTransaction() {
        var commit = new WriteTxnMarkersRequest(List.of(WriteTxnMarkersRequest.Marker.DEFAULT.withProducerId(PRODUCER)
                .withProducerEpoch((short) 1).withTransactionResult(true).withTransactionVersion((byte) 2)
                .withTopics(List.of(new WriteTxnMarkersRequest.Topic(TOPIC, List.of(0))))));
        create();
        beginTransaction("first", LARGE);
        stop(3, 2);
        ask(1, commit);
        loseLastBatch();
        start(2, 3);
        await(() -> partition().isr().size() == 3);
        assertEquals(0, fetch(2, 0).lastStableOffset());

        ask(1, commit);

        assertAllServe(List.of("first=" + LARGE, "last=" + LARGE));
    }

    private void loseLastBatch() {
        write("last", LARGE);
        stop(1);
        disk(1).delete(files(1, ".log").get(1));
        start(1);
    }

    private short errorOf(Head head) {
        universe.run(SECOND);
        var response = (ProduceResponse) ask(1, produce(head, "retried", "v"));
        return response.responses().getFirst().partitionResponses().getFirst().errorCode();
    }
}
