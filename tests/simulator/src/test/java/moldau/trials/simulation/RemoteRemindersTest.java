package moldau.trials.simulation;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.engine.share.ShareWorker;
import moldau.state.cluster.ConfigResource;
import moldau.wire.batch.Header;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A queue whose reminders wait in remote storage. Its workers stay for less time than reading those takes, as the
/// members of the REST proxy do.
@Tag("long")
class RemoteRemindersTest extends TieredNodeFixture {
    private static final String GROUP = "billing";
    private static final int REMINDERS = 1_000;
    private static final int VISITS_MAX = 20;
    private static final long STAY_NANOS = SECOND / 2;

    @Test
    void newMembersGetToTheUrgentJob() {
        assertUrgentJobComes(15 * SECOND);
    }

    @Test
    void membersThatComeMoreThanAMinuteApartGetToTheUrgentJob() {
        assertUrgentJobComes(125 * SECOND);
    }

    private void assertUrgentJobComes(long pauseNanos) {
        start(1 << 20);
        ask(IncrementalAlterConfigsRequest.DEFAULT.withResources(List.of(
                new IncrementalAlterConfigsRequest.Resource(ConfigResource.GROUP, GROUP, List.of(
                        set("share.auto.offset.reset", "earliest"), set("moldau.share.not.before.header", "at"))))));
        Producer producer = createTopic(1);
        byte[] due = Long.toString(clients.clock().wallMs() + Duration.ofDays(90).toMillis()).getBytes(US_ASCII);
        clients.loops().data(0).insist(() -> {
            for (int i = 0; i < REMINDERS; i++) {
                producer.send(new Event(TOPIC, 0, Event.NOW, null, new byte[16_000],
                        List.of(new Header("at", ByteBuffer.wrap(due)))));
            }
            producer.send(new Event(TOPIC, 0, Event.NOW, null, new byte[1], List.of()));
        });
        universe.run(20 * SECOND);

        List<Long> taken = visit();
        assertEquals(List.of(), taken, "one visit must be too short for all reminders");
        for (int visits = 1; taken.isEmpty() && visits < VISITS_MAX; visits++) {
            universe.run(pauseNanos);
            taken = visit();
        }
        assertEquals(List.of((long) REMINDERS), taken);
    }

    /// @return the offsets that a new member gets before it leaves
    private List<Long> visit() {
        var worker = new ShareWorker<>(clients, Map.of("bootstrap.servers", "node:9092", "group.id", GROUP),
                (_, _, at, _) -> at.offset(), () -> { });
        worker.subscribe(List.of(TOPIC));
        var taken = new ArrayList<Long>();
        for (long stayed = 0, turns = 0; stayed < STAY_NANOS && taken.isEmpty(); turns++) {
            assertTrue(turns < 1_000, "the member gets no partition");
            worker.poll(Duration.ZERO).values().forEach(taken::addAll);
            universe.run(SECOND / 20);
            if (worker.counts().fetches.get() > 0) stayed += SECOND / 20;
        }
        worker.unsubscribe(Duration.ZERO);
        return taken;
    }

    private static IncrementalAlterConfigsRequest.Config set(String key, String value) {
        return new IncrementalAlterConfigsRequest.Config(key, (byte) 0, value);
    }
}
