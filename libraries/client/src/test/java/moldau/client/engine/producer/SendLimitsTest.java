package moldau.client.engine.producer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.Map;
import moldau.base.settings.Settings;
import moldau.client.config.ProducerSettings;
import moldau.client.engine.producer.ProducerEngine.Face;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Settings that contradict each other are refused, or give way, as with Kafka's producer.
class SendLimitsTest {
    private static SendLimits of(String words, Face face) {
        var given = new HashMap<>(Map.of("bootstrap.servers", "broker:1"));
        for (String each : words.split(" ")) given.put(each.split("=")[0], each.split("=")[1]);
        return SendLimits.of(Settings.parse(ProducerSettings.TABLE, given).orThrow(), face);
    }

    @ParameterizedTest
    @CsvSource({
        "max.in.flight.requests.per.connection=6, true",
        "enable.idempotence=true acks=1, true",
        "enable.idempotence=true retries=0, true",
        "transactional.id=x enable.idempotence=false, true",
        "transactional.id=x acks=0, true",
        "transactional.id=x retries=0, true",
        "transactional.id=x max.in.flight.requests.per.connection=6, true",
        "partitioner.rack.aware=true, true",
        "acks=1 max.in.flight.requests.per.connection=6, false",
        "delivery.timeout.ms=30000, false",
        "transaction.two.phase.commit.enable=true transaction.timeout.ms=1000, false",
    })
    void aContradictionIsRefusedByName(String words, boolean isRefusedByBothFaces) {
        String said = assertThrows(IllegalArgumentException.class, () -> of(words, Face.KAFKA)).getMessage();
        assertTrue(said.contains(words.substring(words.lastIndexOf(' ') + 1, words.lastIndexOf('='))), said);
        if (isRefusedByBothFaces) assertThrows(IllegalArgumentException.class, () -> of(words, Face.PLAIN));
        else of(words, Face.PLAIN);
    }

    @ParameterizedTest
    @CsvSource({
        "acks=all, true",
        "acks=1, false",
        "retries=0, false",
        "enable.idempotence=false max.in.flight.requests.per.connection=6, false",
    })
    void idempotenceThatNobodyAskedForGivesWay(String words, boolean isIdempotent) {
        assertEquals(isIdempotent, of(words, Face.KAFKA).idempotent());
    }

    @ParameterizedTest
    @CsvSource({"acks=all, 131072", "acks=1, 131072", "acks=0, 16384", "batch.size=20000, 20000"})
    void batchesGrowOnlyWhereARefusalWouldBeHeard(String words, int bytes) {
        assertEquals(bytes, of(words, Face.KAFKA).grownBatchBytes());
    }

    @Test
    void theDefaultDeliveryTimeOutLeavesRoomForOneTry() {
        assertEquals(230_000_000_000L, of("linger.ms=200000", Face.KAFKA).deliveryNanos());
        assertEquals(Integer.MAX_VALUE * 1_000_000L, of("linger.ms=" + Long.MAX_VALUE, Face.KAFKA).lingerNanos());
    }
}
