package moldau.trials.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.stored.TimeLookup;
import moldau.client.net.Wait;
import moldau.test.Moldau;
import moldau.test.OrderedFault;
import moldau.test.RequestKind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What a lookup by time does when its requests fail. [SearchInApacheTest] has the lookups that miss.
class TimeLookupTest {
    private static final TopicPartition EVENTS = new TopicPartition("events", 0);

    private final Moldau broker = Moldau.builder().topic("events", 1).setting("log.retention.ms", -1).start();
    private final ClusterAdmin admin = ClusterAdmin.open(Map.of("bootstrap.servers", broker.bootstrapServers()));

    @BeforeEach
    void write() {
        try (Producer producer = Producer.open(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            for (long timeMs : List.of(3_000L, 1_000L, 2_000L)) {
                producer.send(new Event("events", 0, timeMs, null, new byte[1], List.of()));
                producer.flush();
            }
        }
    }

    @AfterEach
    void stop() {
        admin.close();
        broker.close();
    }

    @Test
    void theCheckOfAnEmptyAnswerIsRetried() {
        OrderedFault held = broker.delayAnswers(RequestKind.LIST_OFFSETS, Duration.ofSeconds(5));
        var found = CompletableFuture.supplyAsync(() -> TimeLookup.firstOffsets(admin, Map.of(EVENTS, 4_000L)));
        awaitHit(held);
        held.close();
        OrderedFault refused = broker.refuse(RequestKind.LIST_OFFSETS, "NOT_LEADER_OR_FOLLOWER", 2);
        broker.clock().advance(Duration.ofSeconds(5));

        assertEquals(Map.of(EVENTS, -1L), found.join());
        assertEquals(2, refused.hits());
    }

    @Test
    void aReadThatRetentionOvertakesGoesOnFromTheNewStart() {
        OrderedFault refused = broker.refuse(RequestKind.FETCH, "NOT_LEADER_OR_FOLLOWER");
        var found = CompletableFuture.supplyAsync(() -> TimeLookup.firstOffsetByReading(admin, EVENTS, 2_000, 3));
        awaitHit(refused);
        admin.offsets().deleteRecords(Map.of(EVENTS, 1L)).await().all();
        refused.close();

        assertEquals(2, found.join());
    }

    @Test
    void aReadThatFailsForAnotherReasonIsNotTakenForNoRecord() {
        broker.refuse(RequestKind.FETCH, "OFFSET_OUT_OF_RANGE");

        assertThrows(Refused.class, () -> TimeLookup.firstOffsetByReading(admin, EVENTS, 2_000, 3));
    }

    private static void awaitHit(OrderedFault fault) {
        assertTrue(Wait.inRealTime().upTo(60_000).until(() -> fault.hits() > 0));
    }
}
