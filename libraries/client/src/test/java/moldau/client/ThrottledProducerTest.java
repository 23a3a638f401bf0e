package moldau.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.client.engine.producer.PlainProducer;
import moldau.wire.Errors;
import org.junit.jupiter.api.Test;

/// A producer whose broker holds it to a quota.
class ThrottledProducerTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int RECORD_BYTES = 100_000;
    /// So many records fit between two kernels.
    private static final int FITTING = Weather.CALM.windowBytes() / RECORD_BYTES;

    private final Universe universe = new Universe(1, Weather.CALM);
    private final ScriptedTopic topic = new ScriptedTopic(universe);
    private Producer producer;

    private void open(Map<String, String> more) {
        var settings = new HashMap<>(more);
        settings.putAll(Map.of("bootstrap.servers", topic.leader.endpoint().toString(), "linger.ms", "0"));
        producer = PlainProducer.open(universe.host("producer").boot(1), settings);
        assertTrue(universe.runUntil(producer.learn("t")::isDone, SECOND));
        assertTrue(universe.runUntil(send("first")::isDone, SECOND));
        universe.run(SECOND);
    }

    /// Each record is a batch and a request of its own.
    private CompletableFuture<Sent> send(String name) {
        byte[] value = (name + " ".repeat(RECORD_BYTES)).getBytes(UTF_8);
        return producer.send(new Event("t", 0, Event.NOW, null, value, List.of()));
    }

    @Test
    void theWaitCountsAgainstTheDeliveryTimeoutAndWhatHadNotLeftNeverDoes() {
        open(Map.of("request.timeout.ms", "1000", "delivery.timeout.ms", "5000", "max.request.size", "150000"));
        topic.throttleMs = 100_000;
        topic.answersLeft = 1;
        var answered = send("answered");
        var underWay = send("under way");
        universe.run(SECOND);
        var behind = send("behind");

        universe.run(3 * SECOND);
        assertEquals(List.of(true, false, false), List.of(answered.isDone(), underWay.isDone(), behind.isDone()));
        universe.run(3 * SECOND);
        for (var each : List.of(underWay, behind)) {
            Refused late = assertInstanceOf(Refused.class, each.exceptionNow());
            assertEquals(Errors.REQUEST_TIMED_OUT, late.code());
            assertTrue(late.getMessage().contains("quota"), late.getMessage());
        }

        topic.throttleMs = 0;
        topic.answersLeft = Integer.MAX_VALUE;
        universe.run(100 * SECOND);
        var later = send("later");
        universe.run(SECOND);
        assertEquals("t", later.resultNow().topic());
        assertEquals(List.of("first", "answered", "under way", "later"), topic.written.get(0));
    }

    @Test
    void whatWaitedLeavesWhenTheTimeIsOver() {
        open(Map.of());
        topic.throttleMs = 3_000;
        assertTrue(universe.runUntil(send("answered")::isDone, SECOND));
        var behind = send("behind");

        universe.run(2 * SECOND);
        assertFalse(behind.isDone());
        universe.run(2 * SECOND);
        assertEquals("t", behind.resultNow().topic());
    }

    /// It hears of no wait. What it took for sent would pile up beyond `buffer.memory`, and be lost at its close.
    @Test
    void withoutAnswersARecordIsSentWhenTheKernelHasIt() {
        topic.partitions = 2;
        open(Map.of("acks", "0", "enable.idempotence", "false", "max.request.size", "150000"));
        topic.leader.mute(true);
        var all = new ArrayList<CompletableFuture<Sent>>();
        for (int i = 0; i < FITTING + 10; i++) all.add(send("r" + i));

        universe.run(10 * SECOND);
        assertEquals(FITTING, all.stream().filter(CompletableFuture::isDone).count());

        topic.leader.mute(false);
        universe.run(10 * SECOND);
        for (var each : all) assertEquals("t", each.resultNow().topic());
        assertEquals(1 + all.size(), topic.written.get(0).size());
    }

    @Test
    void withoutAnswersAConnectionThatTakesNothingIsGivenUp() {
        topic.partitions = 2;
        open(Map.of("acks", "0", "enable.idempotence", "false", "request.timeout.ms", "2000"));
        topic.leader.mute(true);
        var all = new ArrayList<CompletableFuture<Sent>>();
        for (int i = 0; i < FITTING + 2; i++) all.add(send("r" + i));

        universe.run(10 * SECOND);

        // What the kernel took lies in the muted connection, and is not sent twice.
        assertEquals(List.of("first", "r" + FITTING, "r" + (FITTING + 1)),
                topic.written.get(0).stream().sorted().toList());
        for (var each : all) assertEquals("t", each.resultNow().topic());
    }
}
