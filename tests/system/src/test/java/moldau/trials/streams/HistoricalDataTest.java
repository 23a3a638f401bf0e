package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import moldau.streams.KafkaStreams;
import moldau.streams.StreamsBuilder;
import moldau.streams.kstream.EmitStrategy;
import moldau.streams.kstream.Materialized;
import moldau.streams.kstream.TimeWindows;
import moldau.streams.state.Stores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// An application reads records of 2020, the brokers clean their logs, and an instance with an empty disk goes on.
@Tag("long")
@Tag("libraries")
class HistoricalDataTest {
    private static final long DAY_MS = 86_400_000;
    private static final long FIRST_MS = 18_300 * DAY_MS;
    private static final int DAYS = 6;
    private static final String WINDOWS_LOG = "app-days-changelog";
    private static final Map<String, String> EAGER =
            Map.of("log.retention.check.interval.ms", "100", "log.cleaner.backoff.ms", "100");

    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource({"at_least_once, classic", "exactly_once_v2, streams"})
    void anOpenWindowIsRestoredAndExpiredOnesAreDeleted(String guarantee, String protocol) throws Exception {
        try (Lab lab = Lab.ours(home, EAGER)) {
            countDays(lab, Map.of("processing.guarantee", guarantee, "group.protocol", protocol));
        }
    }

    @Test
    @Tag("slow")
    void soItIsOnApacheKafka() throws Exception {
        try (Lab lab = Lab.apaches(home)) {
            countDays(lab, Map.of());
        }
    }

    private static void countDays(Lab lab, Map<String, String> more) throws Exception {
        lab.create("in", 1);
        lab.create("out", 1);
        try (KafkaStreams first = counting(lab, "first", more)) {
            first.start();
            for (int day = 0; day < DAYS; day++) {
                lab.write("in", "k=v@" + (FIRST_MS + day * DAY_MS));
                long end = day + 1;
                Lab.until("committed", () -> lab.committed("app", "in") == end);
            }
            // The store keeps a day, and the changelog another.
            Lab.until("three days are deleted",
                    () -> lab.readRaw(WINDOWS_LOG, 1).getFirst().timestampMs() == FIRST_MS + 3 * DAY_MS);
        }

        lab.write("in", "k=v@" + (FIRST_MS + DAYS * DAY_MS - 1), "k=v@" + (FIRST_MS + DAYS * DAY_MS));
        try (KafkaStreams second = counting(lab, "second", more)) {
            second.start();

            assertEquals(IntStream.range(0, DAYS).mapToObj(day -> day == DAYS - 1 ? "k=vv" : "k=v").toList(),
                    lab.read("out", DAYS));
        }
    }

    private static KafkaStreams counting(Lab lab, String instance, Map<String, String> more) {
        var builder = new StreamsBuilder();
        builder.<String, String>stream("in").groupByKey().windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofDays(1)))
                .emitStrategy(EmitStrategy.onWindowClose()).reduce(String::concat, Materialized.as("days"))
                .toStream((window, _) -> window.key()).to("out");
        Properties settings = lab.settings("app", instance);
        settings.put("repartition.purge.interval.ms", "0");
        settings.putAll(more);
        return new KafkaStreams(builder.build(), settings);
    }

    @Test
    void theHistoryOfAVersionedTableIsRestoredAndOlderVersionsAreCompacted() throws Exception {
        String log = "app-prices-changelog";
        try (Lab lab = Lab.ours(home, EAGER)) {
            for (String topic : List.of("prices", "orders", "bills")) lab.create(topic, 1);
            // The segments end at gaps of more than a week, which is segment.ms.
            lab.write("prices", "tea=1@" + FIRST_MS, "tea=2@" + (FIRST_MS + 1));
            try (KafkaStreams first = billing(lab, "first")) {
                first.start();
                Lab.until("committed", () -> lab.committed("app", "prices") == 2);
                for (int price = 3; price <= 6; price++) {
                    lab.write("prices", "tea=" + price + "@" + (FIRST_MS + (100 + 8 * price) * DAY_MS));
                    long end = price;
                    Lab.until("committed", () -> lab.committed("app", "prices") == end);
                }
            }
            Lab.until("the first price is compacted", () -> lab.readRaw(log, 1).getFirst().offset() > 0);

            lab.write("orders", "tea=order@" + (FIRST_MS + 125 * DAY_MS));
            try (KafkaStreams second = billing(lab, "second")) {
                second.start();

                assertEquals(List.of("tea=3"), lab.read("bills", 1));
            }
        }
    }

    private static KafkaStreams billing(Lab lab, String instance) {
        var builder = new StreamsBuilder();
        var prices = builder.<String, String>table("prices",
                Materialized.as(Stores.persistentVersionedKeyValueStore("prices", Duration.ofDays(30))));
        builder.<String, String>stream("orders").leftJoin(prices, (_, price) -> "" + price).to("bills");
        Properties settings = lab.settings("app", instance);
        settings.put("topic.min.cleanable.dirty.ratio", "0");
        return new KafkaStreams(builder.build(), settings);
    }
}
