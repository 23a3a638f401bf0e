package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.streams.KafkaStreams;
import moldau.streams.KeyValue;
import moldau.streams.StreamsBuilder;
import moldau.streams.kstream.GlobalKTable;
import moldau.streams.kstream.KTable;
import moldau.streams.kstream.TimeWindows;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Programs of the DSL on a node: windows, topics between tasks, tables.
@Tag("long")
@Tag("libraries")
class DslTest {
    @TempDir
    Path home;

    private Lab lab;

    @BeforeEach
    void start() {
        lab = Lab.ours(home);
        lab.create("in", 2);
        lab.create("out", 1);
    }

    @AfterEach
    void stop() throws Exception {
        lab.close();
    }

    private Properties settings(String application) {
        Properties settings = lab.settings(application, "1");
        settings.put("default.dsl.store", "in_memory");
        settings.put("statestore.cache.max.bytes", "0");
        return settings;
    }

    @Test
    void aWindowedCount() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("in").groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofSeconds(10))).count()
                .toStream((window, _) -> window.key() + "/" + window.window().start())
                .mapValues(String::valueOf).to("out");
        lab.write("in", "a=x@1000", "a=x@9999", "a=x@10000", "a=late@5000", "b=x@31000");
        try (KafkaStreams streams = new KafkaStreams(builder.build(), settings("windows"))) {
            streams.start();
            assertEquals(List.of("a/0=1", "a/0=2", "a/10000=1", "b/30000=1"),
                    lab.read("out", 4).stream().sorted().toList());
        }
    }

    @Test
    void wordsAreCountedAcrossATopicOfTheLibrary() throws InterruptedException {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("in").flatMapValues(text -> Arrays.asList(text.split(" ")))
                .map((_, word) -> new KeyValue<>(word, word)).groupByKey().count()
                .toStream().mapValues(String::valueOf).to("out");
        Properties settings = settings("words");
        settings.put("repartition.purge.interval.ms", "100");
        settings.put("num.stream.threads", "2");
        try (KafkaStreams streams = new KafkaStreams(builder.build(), settings)) {
            streams.start();
            lab.write("in", "1=a b a", "2=b c", "3=a");
            assertEquals(List.of("a=1", "a=2", "a=3", "b=1", "b=2", "c=1"),
                    lab.read("out", 6).stream().sorted().toList());
            String between = lab.admin().topics().list().stream().map(each -> each.name())
                    .filter(each -> each.endsWith("-repartition")).findFirst().orElseThrow();
            List<TopicPartition> all = lab.admin().topics().partitions(between);
            Lab.until("purged", () -> {
                lab.write("in", "4=z");
                return lab.admin().offsets().at(all, AdminOffsets.EARLIEST).values().stream()
                        .mapToLong(each -> each).sum() > 0;
            });
        }
    }

    @Test
    void recordsMeetTablesOfOneTaskAndOfAll() {
        lab.create("users", 2);
        lab.create("cities", 3);
        lab.write("users", "u1=ann@1000", "u2=bob@1000");
        lab.write("cities", "ann=Brno", "bob=Linz");
        StreamsBuilder builder = new StreamsBuilder();
        KTable<String, String> users = builder.table("users");
        GlobalKTable<String, String> cities = builder.globalTable("cities");
        builder.<String, String>stream("in").join(users, (what, name) -> name + " " + what)
                .join(cities, (_, text) -> text.split(" ")[0], (text, city) -> text + " in " + city).to("out");
        try (KafkaStreams streams = new KafkaStreams(builder.build(), settings("joined"))) {
            streams.start();
            lab.write("in", "u1=buys@2000", "u2=sells@2000", "u3=waits@2000");
            List<String> came = lab.read("out", 2).stream().sorted().toList();
            assertEquals(List.of("u1=ann buys in Brno", "u2=bob sells in Linz"), came);
        }
    }

    @Test
    void topicsThatAPatternMatchesAreFoundLater() {
        lab.create("logs-a", 2);
        lab.write("logs-a", "1=a");
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(Pattern.compile("logs-.*")).to("out");
        Properties settings = settings("pattern");
        settings.put("metadata.max.age.ms", "300");
        try (KafkaStreams streams = new KafkaStreams(builder.build(), settings)) {
            streams.start();
            assertEquals(List.of("1=a"), lab.read("out", 1));
            lab.create("logs-b", 3);
            lab.write("logs-b", "2=b", "3=c");
            lab.write("logs-a", "4=d");
            assertEquals(List.of("1=a", "2=b", "3=c", "4=d"), lab.read("out", 4).stream().sorted().toList());
        }
    }

    @Test
    void partitionsThatDoNotMatchAreRefusedWithTheFix() throws InterruptedException {
        lab.create("users", 3);
        StreamsBuilder builder = new StreamsBuilder();
        KTable<String, String> users = builder.table("users");
        builder.<String, String>stream("in").join(users, (one, other) -> one + other).to("out");
        Throwable[] why = new Throwable[1];
        try (KafkaStreams streams = new KafkaStreams(builder.build(), settings("uneven"))) {
            streams.setUncaughtExceptionHandler(failure -> {
                why[0] = failure;
                return moldau.streams.errors.StreamsUncaughtExceptionHandler
                        .StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
            });
            streams.start();
            Lab.until("ended", () -> streams.state() == KafkaStreams.State.ERROR);
        }
        assertTrue(why[0].getMessage().contains("partition"), why[0].getMessage());
    }
}
