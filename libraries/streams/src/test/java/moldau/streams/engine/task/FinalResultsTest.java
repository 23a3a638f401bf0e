package moldau.streams.engine.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.File;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import moldau.client.common.serialization.Serdes;
import moldau.streams.KeyValue;
import moldau.streams.StreamsBuilder;
import moldau.streams.Topology;
import moldau.streams.engine.task.WindowModel.Event;
import moldau.streams.engine.task.WindowModel.Kind;
import moldau.streams.kstream.Aggregator;
import moldau.streams.kstream.EmitStrategy;
import moldau.streams.kstream.Grouped;
import moldau.streams.kstream.KGroupedStream;
import moldau.streams.kstream.KStream;
import moldau.streams.kstream.KTable;
import moldau.streams.kstream.Materialized;
import moldau.streams.kstream.Predicate;
import moldau.streams.kstream.SessionWindows;
import moldau.streams.kstream.SlidingWindows;
import moldau.streams.kstream.Suppressed;
import moldau.streams.kstream.TimeWindows;
import moldau.streams.kstream.Windowed;
import moldau.streams.processor.StateStore;
import moldau.streams.state.BuiltInDslStoreSuppliers;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The final results of random windows over random records are those of [WindowModel], although stream time jumps, the
/// wall clock mostly stands still, and the task crashes and is restored from a compacted changelog. See [Seeds].
class FinalResultsTest {
    private static final int RECORDS = 50;
    private static final String LAST_KEY = "end";

    @TempDir
    private File directory;

    /// How a program gets the final result of a window.
    private enum Emission { ON_CLOSE, SUPPRESSED, LAST_UPDATE }

    private record Variant(Kind kind, boolean isOnDisk, boolean isCached) {}

    /// @param unitMs all times are multiples of it, so that records often fall exactly on the bounds of windows
    /// @param spareMs how much longer than needed the store keeps windows
    /// @param isCogrouped whether the records reach the windows through two inputs
    private record Program(
            Variant variant, Emission emission, WindowModel windows, long unitMs, long spareMs, boolean isCogrouped) {}

    static Stream<Variant> variants() {
        return Stream.of(Kind.values()).flatMap(kind -> Stream.of(false, true)
                .flatMap(isOnDisk -> Stream.of(false, true).map(isCached -> new Variant(kind, isOnDisk, isCached))));
    }

    @ParameterizedTest
    @MethodSource("variants")
    void everyWindowEndsWithAllItsRecords(Variant variant) {
        Seeds.tryEach(variant.isOnDisk ? 3 : 100, variant, random -> {
            Program program = program(variant, random);
            List<Event> events = events(program, random);

            Map<String, String> results = results(program, run(program, events, random));

            assertEquals(program.windows.results(events), results, () -> program + " on " + events);
        });
    }

    private static Program program(Variant variant, Random random) {
        Emission emission = Emission.values()[random.nextInt(3)];
        // The longer unit makes segments on disk expire.
        long unitMs = random.nextBoolean() ? 4_000 : 1;
        long sizeMs = (1 + random.nextInt(8)) * unitMs;
        long graceMs = random.nextBoolean() ? 0 : random.nextInt(8) * unitMs;
        long advanceMs = (1 + random.nextLong(sizeMs / unitMs)) * unitMs;
        long spareMs = random.nextInt(4) == 0 ? random.nextInt(20) * unitMs : 0;
        return new Program(variant, emission, new WindowModel(variant.kind, sizeMs, advanceMs, graceMs), unitMs,
                spareMs, emission != Emission.ON_CLOSE && random.nextInt(3) == 0);
    }

    private static List<Event> events(Program program, Random random) {
        WindowModel windows = program.windows;
        // As in Kafka Streams, a late record joins a closed session that a longer retention has kept.
        boolean hasLateOnes = program.variant.kind != Kind.SESSIONS || program.spareMs == 0;
        List<Event> events = new ArrayList<>();
        long nowMs = random.nextInt(4) == 0 ? 0 : 1_000 * program.unitMs;
        for (int number = 0; number < RECORDS; number++) {
            long timeMs;
            if (number == 0 || random.nextInt(3) > 0) {
                nowMs += random.nextInt(random.nextInt(10) == 0 ? 60 : 4) * program.unitMs;
                timeMs = nowMs;
            } else {
                timeMs = nowMs - random.nextLong(windows.graceMs() / program.unitMs + 1) * program.unitMs;
                if (hasLateOnes && random.nextBoolean()) timeMs = lateTimeMs(program, nowMs, random);
            }
            if (timeMs >= 0) events.add(new Event("k" + random.nextInt(3), timeMs, number));
        }
        return events;
    }

    /// A sliding window that a late record would have begun does not exist, so such a record is too late for all.
    private static long lateTimeMs(Program program, long nowMs, Random random) {
        long beyondMs = program.variant.kind == Kind.SLIDING ? program.windows.sizeMs() + 2 : 0;
        return nowMs - program.windows.graceMs() - beyondMs - random.nextInt(12) * program.unitMs;
    }

    /// @return what the brokers have got
    private List<String> run(Program program, List<Event> events, Random random) {
        Map<String, Object> settings = Map.of("statestore.cache.max.bytes", random.nextBoolean() ? 1 << 20 : 1_000);
        try (var mortal = new MortalTask(directory, topology(program), settings)) {
            long wallMs = 0;
            int committed = 0;
            int crashesLeft = random.nextInt(3);
            for (int next = 0; next < events.size(); ) {
                Event event = events.get(next++);
                if (random.nextInt(20) == 0) wallMs += 1_000;
                mortal.process(event.key(), String.valueOf(event.number()), event.timeMs(), wallMs);
                boolean crashes = random.nextInt(20) == 0 && crashesLeft-- > 0;
                // Updates are not held back, so their crash would show only that records are processed again.
                if (random.nextInt(8) == 0 || crashes && program.emission == Emission.LAST_UPDATE) {
                    mortal.commit();
                    committed = next;
                }
                if (!crashes) continue;
                mortal.compact(Long.MAX_VALUE);
                mortal.crash(random.nextBoolean());
                next = committed;
            }
            long endMs = events.stream().mapToLong(Event::timeMs).max().orElseThrow() + 1_000 * program.unitMs;
            mortal.process(LAST_KEY, "0", endMs, wallMs);
            mortal.commit();
            return mortal.bench.sent;
        }
    }

    private static Map<String, String> results(Program program, List<String> sent) {
        boolean mayRepeat = program.emission == Emission.LAST_UPDATE;
        Map<String, String> results = new TreeMap<>();
        for (String each : sent) {
            String[] windowAndValue = each.substring("out:".length()).split("=");
            if (windowAndValue[0].startsWith(LAST_KEY)) continue;
            String before = windowAndValue[1].equals("null")
                    ? results.remove(windowAndValue[0]) : results.put(windowAndValue[0], windowAndValue[1]);
            if (!mayRepeat) assertNull(before, () -> program + " repeats " + each);
        }
        return results;
    }

    private static Topology topology(Program program) {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> in = builder.stream("in");
        var table = program.isCogrouped ? cogroup(program, in) : aggregate(program, grouped(in));
        if (program.emission == Emission.SUPPRESSED) {
            table = table.suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()));
        }
        table.toStream().map((key, value) -> KeyValue.pair(key.key(),
                key.key() + " " + key.window().start() + " " + key.window().end() + "=" + value)).to("out");
        return builder.build();
    }

    private static KGroupedStream<String, String> grouped(KStream<String, String> events) {
        return events.groupByKey(Grouped.with(Serdes.String(), Serdes.String()));
    }

    private static KTable<Windowed<String>, String> aggregate(Program program, KGroupedStream<String, String> events) {
        WindowModel windows = program.windows;
        EmitStrategy strategy =
                program.emission == Emission.ON_CLOSE ? EmitStrategy.onWindowClose() : EmitStrategy.onWindowUpdate();
        return switch (windows.kind()) {
            case TUMBLING, HOPPING -> events.windowedBy(fixed(windows)).emitStrategy(strategy)
                    .reduce(FinalResultsTest::joined, stored(program));
            case SLIDING -> events.windowedBy(sliding(windows)).emitStrategy(strategy)
                    .reduce(FinalResultsTest::joined, stored(program));
            case SESSIONS -> events.windowedBy(sessions(windows)).emitStrategy(strategy)
                    .reduce(FinalResultsTest::joined, stored(program));
        };
    }

    private static KTable<Windowed<String>, String> cogroup(Program program, KStream<String, String> in) {
        Predicate<String, String> isRare = (_, number) -> Integer.parseInt(number) % 4 == 1;
        Aggregator<String, String, String> adder = (_, number, numbers) -> joined(numbers, number);
        var both = grouped(in.filter(isRare)).cogroup(adder).cogroup(grouped(in.filterNot(isRare)), adder);
        WindowModel windows = program.windows;
        return switch (windows.kind()) {
            case TUMBLING, HOPPING -> both.windowedBy(fixed(windows)).aggregate(() -> "", stored(program));
            case SLIDING -> both.windowedBy(sliding(windows)).aggregate(() -> "", stored(program));
            case SESSIONS -> both.windowedBy(sessions(windows))
                    .aggregate(() -> "", (_, one, other) -> joined(one, other), stored(program));
        };
    }

    private static TimeWindows fixed(WindowModel windows) {
        return TimeWindows.ofSizeAndGrace(Duration.ofMillis(windows.sizeMs()), Duration.ofMillis(windows.graceMs()))
                .advanceBy(Duration.ofMillis(windows.kind() == Kind.HOPPING ? windows.advanceMs() : windows.sizeMs()));
    }

    private static SlidingWindows sliding(WindowModel windows) {
        return SlidingWindows.ofTimeDifferenceAndGrace(
                Duration.ofMillis(windows.sizeMs()), Duration.ofMillis(windows.graceMs()));
    }

    private static SessionWindows sessions(WindowModel windows) {
        return SessionWindows.ofInactivityGapAndGrace(
                Duration.ofMillis(windows.sizeMs()), Duration.ofMillis(windows.graceMs()));
    }

    private static <S extends StateStore> Materialized<String, String, S> stored(Program program) {
        var stored = Materialized.<String, String, S>as("windows").withKeySerde(Serdes.String()).withStoreType(
                program.variant.isOnDisk ? BuiltInDslStoreSuppliers.ROCKS_DB : BuiltInDslStoreSuppliers.IN_MEMORY);
        if (program.spareMs > 0) {
            long sizesMs = program.windows.sizeMs() * (program.variant.kind == Kind.SLIDING ? 2 : 1);
            stored = stored.withRetention(Duration.ofMillis(sizesMs + program.windows.graceMs() + program.spareMs));
        }
        return program.variant.isCached ? stored.withCachingEnabled() : stored.withCachingDisabled();
    }

    /// The numbers of both in order. One that is counted twice is marked as negative.
    private static String joined(String one, String other) {
        SortedSet<Integer> numbers = new TreeSet<>();
        for (String each : (one + "," + other).split(",")) {
            if (!each.isEmpty() && !numbers.add(Integer.valueOf(each))) numbers.add(-1 - Integer.parseInt(each));
        }
        return WindowModel.text(numbers);
    }
}
