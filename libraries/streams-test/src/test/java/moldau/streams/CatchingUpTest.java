package moldau.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.function.Function;
import java.util.stream.LongStream;
import moldau.client.common.serialization.Serdes;
import moldau.client.common.serialization.StringSerializer;
import moldau.streams.kstream.Consumed;
import moldau.streams.kstream.EmitStrategy;
import moldau.streams.kstream.KGroupedStream;
import moldau.streams.kstream.KTable;
import moldau.streams.kstream.SessionWindows;
import moldau.streams.kstream.SlidingWindows;
import moldau.streams.kstream.TimeWindows;
import moldau.streams.kstream.Windowed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Minutes of history are processed while the wall clock stands still, with the default retention of windows.
class CatchingUpTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final long STEP_MS = 10_000;
    private static final int RECORDS = 31;

    @TempDir
    Path home;

    @Test
    void everyClosedTimeWindowIsEmitted() {
        assertEquals(starts(5, MINUTE.toMillis()), emitted(events -> events
                .windowedBy(TimeWindows.ofSizeWithNoGrace(MINUTE)).emitStrategy(EmitStrategy.onWindowClose()).count()));
    }

    @Test
    void everyClosedSlidingWindowIsEmitted() {
        List<Long> emitted = emitted(events -> events
                .windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(Duration.ofMillis(2 * STEP_MS)))
                .emitStrategy(EmitStrategy.onWindowClose()).count());
        // Each record has a window that ends with it, and that of the last record is still open.
        assertEquals(starts(RECORDS - 1, STEP_MS).stream().map(each -> each - 2 * STEP_MS).toList(),
                emitted.stream().filter(each -> each % STEP_MS == 0).toList());
    }

    @Test
    void everyClosedSessionIsEmitted() {
        assertEquals(starts(RECORDS - 1, STEP_MS), emitted(events -> events
                .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofMillis(STEP_MS - 1)))
                .emitStrategy(EmitStrategy.onWindowClose()).count()));
    }

    private static List<Long> starts(int count, long apartMs) {
        return LongStream.range(0, count).mapToObj(each -> MINUTE.toMillis() + each * apartMs).toList();
    }

    /// @return the starts of the windows
    private List<Long> emitted(Function<KGroupedStream<String, String>, KTable<Windowed<String>, Long>> counting) {
        List<Long> starts = new ArrayList<>();
        StreamsBuilder builder = new StreamsBuilder();
        counting.apply(builder.stream("in", Consumed.with(Serdes.String(), Serdes.String())).groupByKey())
                .toStream().foreach((key, _) -> starts.add(key.window().start()));
        Properties settings = new Properties();
        settings.put("state.dir", home.toString());
        // The test driver would look for closed windows after each record.
        settings.put(StreamsConfig.InternalConfig.EMIT_INTERVAL_MS_KSTREAMS_WINDOWED_AGGREGATION, 1_000L);
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build(), settings)) {
            TestInputTopic<String, String> input =
                    driver.createInputTopic("in", new StringSerializer(), new StringSerializer());
            for (long timeMs : starts(RECORDS, STEP_MS)) input.pipeInput("k", "v", timeMs);
        }
        return starts;
    }
}
