package moldau.streams.engine.task;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import moldau.streams.StreamsBuilder;
import moldau.streams.kstream.JoinWindows;
import moldau.streams.kstream.KStream;
import moldau.streams.kstream.Suppressed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Results that wait in a store, through a crash and a restore.
class DeferredResultsTest {
    private static final Map<String, Object> SETTINGS = Map.of("default.dsl.store", "in_memory");

    @TempDir
    private File directory;
    private final StreamsBuilder builder = new StreamsBuilder();

    @Test
    void aKeyThatWasBufferedAgainWaitsForItsNewTimeLimit() {
        builder.table("in").suppress(Suppressed.untilTimeLimit(Duration.ofMillis(10),
                Suppressed.BufferConfig.unbounded())).toStream().to("out");
        var settings = Map.of("default.dsl.store", "in_memory", "statestore.cache.max.bytes", 0);
        try (var mortal = new MortalTask(directory, builder.build(), settings)) {
            mortal.process("a", "first", 0, 0);
            mortal.commit();
            mortal.process("b", "other", 10, 0);
            mortal.process("a", "second", 12, 0);
            mortal.commit();

            mortal.crash(true);
            mortal.process("c", "third", 13, 0);

            assertEquals(List.of("out:first"), mortal.bench.sent);
        }
    }

    @Test
    void anUnmatchedRecordWhoseResultIsLostInACrashIsEmittedAgain() {
        KStream<String, String> in = builder.stream("in");
        in.filter((_, value) -> value.equals("order")).leftJoin(in.filter((_, value) -> value.equals("payment")),
                (order, payment) -> order + " " + payment,
                JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofMillis(5))).to("out");
        try (var mortal = new MortalTask(directory, builder.build(), SETTINGS)) {
            mortal.process("a", "order", 100, 0);
            mortal.commit();
            mortal.process("b", "payment", 200, 5_000);

            mortal.crash(true);
            mortal.process("b", "payment", 200, 10_000);

            assertEquals(List.of("out:order null"), mortal.bench.sent);
        }
    }
}
