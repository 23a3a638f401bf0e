package moldau.streams.engine.task;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import moldau.streams.StreamsBuilder;
import moldau.streams.Topology;
import moldau.streams.engine.task.WindowModel.Event;
import moldau.streams.kstream.JoinWindows;
import moldau.streams.kstream.KStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An outer join of random records within the grace period gives each pair once, and a record alone only if it has no
/// partner, although stream time jumps and the task crashes. See [Seeds].
class JoinResultsTest {
    private static final int RECORDS = 60;

    @TempDir
    private File directory;

    @ParameterizedTest
    @ValueSource(strings = {"in_memory", "rocksDB"})
    void aRecordIsEmittedWithItsPartnersOrElseAlone(String store) {
        Seeds.tryEach(store.equals("in_memory") ? 100 : 3, store, random -> {
            long differenceMs = 1 + random.nextInt(10_000);
            long graceMs = random.nextInt(4) == 0 ? 0 : random.nextInt(40_000);
            List<Event> events = events(graceMs, random);

            var settings = Map.of("default.dsl.store", store);
            try (var mortal = new MortalTask(directory, topology(differenceMs, graceMs), settings)) {
                run(mortal, events, random);

                assertEquals(expected(events, differenceMs), mortal.bench.sent.stream().sorted().toList());
            }
        });
    }

    private static List<Event> events(long graceMs, Random random) {
        List<Event> events = new ArrayList<>();
        long nowMs = 1_000_000;
        for (int number = 0; number < RECORDS; number++) {
            nowMs += random.nextInt(random.nextInt(15) == 0 ? 200_000 : 3_000);
            long timeMs = nowMs - (random.nextBoolean() ? random.nextLong(graceMs + 1) : 0);
            events.add(new Event("k" + random.nextInt(3), timeMs, number));
        }
        return events;
    }

    private static void run(MortalTask mortal, List<Event> events, Random random) {
        long wallMs = 0;
        int committed = 0;
        int crashesLeft = random.nextInt(3);
        for (int next = 0; next < events.size(); ) {
            Event event = events.get(next++);
            if (random.nextInt(5) == 0) wallMs += 1_000;
            mortal.process(event.key(), String.valueOf(event.number()), event.timeMs(), wallMs);
            if (random.nextInt(8) == 0) {
                mortal.commit();
                committed = next;
            }
            if (random.nextInt(20) > 0 || crashesLeft-- <= 0) continue;
            mortal.crash(random.nextBoolean());
            next = committed;
        }
        mortal.process("end", "0", events.getLast().timeMs() + 1_000_000, wallMs + 1_000);
        mortal.commit();
    }

    private static List<String> expected(List<Event> events, long differenceMs) {
        List<String> results = new ArrayList<>();
        for (Event each : events) {
            List<Event> partners = events.stream().filter(other -> other.key().equals(each.key())
                    && isLeft(other.number()) != isLeft(each.number())
                    && Math.abs(other.timeMs() - each.timeMs()) <= differenceMs).toList();
            if (partners.isEmpty()) {
                results.add(isLeft(each.number()) ? "out:" + each.number() + " null" : "out:null " + each.number());
            } else if (isLeft(each.number())) {
                for (Event other : partners) results.add("out:" + each.number() + " " + other.number());
            }
        }
        return results.stream().sorted().toList();
    }

    private static boolean isLeft(int number) {
        return number % 2 == 0;
    }

    private static Topology topology(long differenceMs, long graceMs) {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> in = builder.stream("in");
        in.filter((_, number) -> isLeft(Integer.parseInt(number))).outerJoin(
                in.filterNot((_, number) -> isLeft(Integer.parseInt(number))), (left, right) -> left + " " + right,
                JoinWindows.ofTimeDifferenceAndGrace(Duration.ofMillis(differenceMs), Duration.ofMillis(graceMs)))
                .to("out");
        return builder.build();
    }
}
