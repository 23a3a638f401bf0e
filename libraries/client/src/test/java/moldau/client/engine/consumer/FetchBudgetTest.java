package moldau.client.engine.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import moldau.base.settings.Settings;
import moldau.client.config.ConsumerSettings;
import moldau.client.net.SpareArrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FetchBudgetTest {
    private static final int BUDGET_BYTES = 32 << 20;
    private static final int USUAL_BYTES = BUDGET_BYTES / 16;

    private final FetchBudget budget = new FetchBudget(Settings.parse(ConsumerSettings.TABLE, Map.of(
            "bootstrap.servers", "localhost:9092", "fetch.max.bytes", "" + BUDGET_BYTES,
            "key.deserializer", "unused", "value.deserializer", "unused")).orThrow());
    private final BrokerDistance distance = new BrokerDistance(30_000);

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void twoResponsesOfEachDistantBrokerFillTheBudget(int brokers) {
        answerTwice(USUAL_BYTES, 40, 100);

        long heapBytes = 2L * brokers * new SpareArrays().take(responseBytes(brokers)).length;

        assertTrue(heapBytes <= BUDGET_BYTES && heapBytes > 0.99 * BUDGET_BYTES, heapBytes + " bytes");
    }

    @Test
    void aSlowResponseDoesNotMakeANearBrokerDistant() {
        distance.answered(USUAL_BYTES, new BrokerDistance.Times(200, 210));
        assertEquals(USUAL_BYTES, responseBytes(1));

        answerTwice(USUAL_BYTES, 1, 3);
        answerTwice(USUAL_BYTES, 200, 210);
        assertEquals(USUAL_BYTES, responseBytes(1));
    }

    @Test
    void aLongPollIsNoDistance() {
        answerTwice(100_000, 40, 40);

        assertEquals(USUAL_BYTES, responseBytes(1));
    }

    @Test
    void responsesStaySmallOnAThinLink() {
        answerTwice(USUAL_BYTES, 60, 4_000);

        assertEquals(USUAL_BYTES, responseBytes(1));
    }

    @Test
    void responsesAreSmallAgainAfterAFailure() {
        answerTwice(USUAL_BYTES, 40, 100);
        distance.failed();

        assertEquals(USUAL_BYTES, responseBytes(1));
    }

    private void answerTwice(int bytes, int firstByteMs, int lastByteMs) {
        for (int i = 0; i < 2; i++) distance.answered(bytes, new BrokerDistance.Times(firstByteMs, lastByteMs));
    }

    private int responseBytes(int brokers) {
        return budget.responseBytes(distance, brokers, List.of());
    }
}
