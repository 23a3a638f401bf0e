package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import moldau.streams.KafkaStreams;
import moldau.streams.StreamsBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Costly records after cheap ones must not keep a transaction open until it expires, nor hold up other tasks.
@Tag("long")
@Tag("slow")
@Tag("libraries")
class UnevenWorkTest {

    private static final int CHEAP = 3_000;
    private static final int COSTLY = 60;

    @Test
    void anInputThatKeepsUpDoesNotWaitForASlowBacklog(@TempDir Path home) throws Exception {
        try (Lab lab = Lab.ours(home)) {
            lab.create("slow", 4);
            lab.create("live", 1);
            lab.write("slow",
                    IntStream.range(0, 8_000).mapToObj(i -> i + "=" + "x".repeat(800)).toArray(String[]::new));
            var slow = new AtomicInteger();
            var live = new AtomicInteger();
            var builder = new StreamsBuilder();
            builder.stream("slow").foreach((_, _) -> {
                slow.incrementAndGet();
                lab.admin().links().sleep(50);
            });
            builder.stream("live").foreach((_, _) -> live.incrementAndGet());
            try (KafkaStreams _ = Tables.started(builder.build(), lab.settings("beside", "1"))) {
                Lab.until("the queues have filled", () -> slow.get() > 40);
                lab.write("live", "a=1");
                Lab.until("the record is processed", () -> live.get() == 1);
                assertTrue(slow.get() < 400, slow + " slow records came first");
            }
        }
    }

    /// No time is measured: a thread that looks at its clock commits after a few records that each outlast its turn.
    @ParameterizedTest
    @ValueSource(ints = {1, 60})
    void commitsGoOnAmongCostlyRecords(int partitions, @TempDir Path home) throws Exception {
        try (Lab lab = Lab.ours(home)) {
            lab.create("in", partitions);
            int cheap = partitions == 1 ? CHEAP : 0;
            lab.write("in", IntStream.range(0, cheap + COSTLY).mapToObj(i -> i + (i < cheap ? "=cheap" : "=costly"))
                    .toArray(String[]::new));
            Map<Long, Integer> callsByCommit = new ConcurrentHashMap<>();
            var builder = new StreamsBuilder();
            builder.stream("in").filter((_, value) -> value.equals("costly")).foreach((_, _) -> {
                callsByCommit.merge(Tables.committed(lab, "uneven"), 1, Integer::sum);
                lab.admin().links().sleep(50);
            });
            Properties settings = lab.settings("uneven", "1");
            settings.put("poll.ms", "30000");
            try (KafkaStreams _ = Tables.started(builder.build(), settings)) {
                Lab.until("all is committed", () -> Tables.committed(lab, "uneven") == cheap + COSTLY);
            }
            assertTrue(callsByCommit.values().stream().allMatch(calls -> calls < 20), callsByCommit.toString());
        }
    }
}
