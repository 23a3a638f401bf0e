package moldau.trials.streams;

import static moldau.streams.StoreQueryParameters.fromNameAndType;
import static moldau.streams.state.QueryableStoreTypes.keyValueStore;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import moldau.base.os.LibraryWorld;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ConfigOp;
import moldau.client.engine.admin.TopicSpec;
import moldau.streams.KafkaStreams;
import moldau.streams.StreamsBuilder;
import moldau.streams.Topology;
import moldau.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An instance checks the state that it finds, and restores what is not right without anybody's help.
@Tag("long")
@Tag("libraries")
class TrustedStateTest {
    private static final int ROWS = 2_000;

    @TempDir
    static Path home;
    private static Lab lab;

    @BeforeAll
    static void start() {
        lab = Lab.ours(home);
    }

    @AfterAll
    static void stop() throws Exception {
        lab.close();
    }

    /// Also creates and fills a topic of the application's name.
    private static Properties application(String name, String... more) {
        lab.create(name, 1);
        Tables.fill(lab, name, 0, ROWS);
        Properties settings = lab.settings(name, name);
        for (String each : more) settings.put(each.split("=")[0], each.split("=")[1]);
        return settings;
    }

    private static Path state(String name) {
        return home.resolve("state-" + name).resolve(name);
    }

    /// @return how many records the instance restored until it had so many rows
    private static long run(Topology topology, Properties settings, int rows) throws InterruptedException {
        try (KafkaStreams streams = new KafkaStreams(topology, settings)) {
            LongAdder restored = Tables.countRestored(streams);
            streams.start();
            Tables.untilHas(streams, rows);
            return restored.sum();
        }
    }

    private static void corrupt(Path tree) throws IOException {
        Path table;
        try (Stream<Path> all = Files.walk(tree)) {
            table = all.filter(each -> each.toString().endsWith(".sst"))
                    .max(Comparator.comparingLong(each -> each.toFile().length())).orElseThrow();
        }
        try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "rw")) {
            file.seek(file.length() / 3);
            file.writeLong(-1);
        }
    }

    private static void age(Path tree, Duration age) throws IOException {
        try (Stream<Path> all = Files.walk(tree)) {
            for (Path each : all.toList()) Files.setLastModifiedTime(each, FileTime.from(Instant.now().minus(age)));
        }
    }

    @Test
    void aStoreThatAQueryFindsCorruptIsRestoredWhileTheInstanceRuns() throws Exception {
        for (String guarantee : List.of("at_least_once", "exactly_once_v2")) {
            Properties settings = application(guarantee, "processing.guarantee=" + guarantee);
            run(Tables.of(guarantee, settings), settings, ROWS);
            try (KafkaStreams streams = new KafkaStreams(Tables.of(guarantee, settings), settings)) {
                LongAdder restored = Tables.countRestored(streams);
                streams.start();
                Lab.untilRunning(streams);
                corrupt(state(guarantee));
                assertNull(Tables.rows(streams, Tables.STORE), "a scan passed over the corruption");
                // These come while the task is being restored, and must wait for it.
                Tables.fill(lab, guarantee, ROWS, ROWS + 50);
                Tables.untilHas(streams, ROWS + 50);
                assertTrue(restored.sum() >= ROWS);
            }
        }
    }

    @Test
    void aTableForgetsWhatIsAheadOfTheOffsetsAfterAReset() throws Exception {
        Path shared = Files.createDirectory(home.resolve("snapshots"));
        Properties settings = application("reset", "topology.optimization=all", "moldau.snapshot.dir=" + shared,
                "moldau.snapshot.interval.ms=100", "acceptable.recovery.lag=10");
        try (KafkaStreams _ = Tables.started(Tables.of("reset", settings), settings)) {
            Lab.until("archived", () -> Tables.archivedOffset(shared.resolve("reset")) == ROWS - 1);
        }
        lab.admin().groupOffsets().commit("reset", Map.of(new TopicPartition("reset", 0), 500L));
        // Neither the directory nor a snapshot may stand in for the records that are to be processed again.
        assertEquals(500, run(Tables.of("reset", settings), settings, ROWS));
    }

    @Test
    void aStoreThatIsBehindAndOlderThanTheTombstonesOfItsChangelogIsRestoredInFull() throws Exception {
        Properties settings = application("old");
        run(Tables.of("old", settings), settings, ROWS);
        age(state("old"), Duration.ofDays(8));
        assertEquals(0, run(Tables.of("old", settings), settings, ROWS), "it had missed nothing");
        Tables.fill(lab, "old-rows-changelog", ROWS, ROWS + 1);
        age(state("old"), Duration.ofHours(2));
        assertEquals(1, run(Tables.of("old", settings), settings, ROWS + 1));
        Tables.fill(lab, "old-rows-changelog", ROWS + 1, ROWS + 2);
        age(state("old"), Duration.ofDays(8));
        assertEquals(ROWS + 2, run(Tables.of("old", settings), settings, ROWS + 2));
        settings.put("state.cleanup.dir.max.age.ms", "600000");
        age(state("old"), Duration.ofHours(2));
        assertEquals(ROWS + 2, run(Tables.of("old", settings), settings, ROWS + 2));
    }

    /// Starts an instance that is paused, and waits until it has checked its store and would read the changelog.
    ///
    /// @return has the number of records that the instance restores
    private static LongAdder startPaused(KafkaStreams streams) throws InterruptedException {
        AtomicBoolean hasBegun = new AtomicBoolean();
        LongAdder restored = Tables.countRestored(streams, () -> hasBegun.set(true));
        streams.pause();
        streams.start();
        Lab.until("about to restore", hasBegun::get);
        return restored;
    }

    private static void keepTombstones(String topic, Duration time) throws InterruptedException {
        String key = "delete.retention.ms";
        String value = Long.toString(time.toMillis());
        lab.admin().configs().alter(AdminConfigs.TOPIC, topic, List.of(new ConfigOp(key, ConfigOp.SET, value)));
        Lab.until("set", () -> lab.admin().configs().of(AdminConfigs.TOPIC, topic, List.of(key)).getFirst().value()
                .equals(value));
    }

    @Test
    void aStoreThatWasPausedForLongerThanTombstonesAreKeptIsRestoredInFull() throws Exception {
        Properties settings = application("paused");
        run(Tables.of("paused", settings), settings, ROWS);
        Tables.fill(lab, "paused-rows-changelog", ROWS, ROWS + 1);
        age(state("paused"), Duration.ofHours(2));
        try (KafkaStreams streams = new KafkaStreams(Tables.of("paused", settings), settings)) {
            LongAdder restored = startPaused(streams);
            keepTombstones("paused-rows-changelog", Duration.ofHours(1));
            streams.resume();
            Tables.untilHas(streams, ROWS + 1);
            assertEquals(ROWS + 1, restored.sum());
        }
    }

    @Test
    void aStoreThatIsClosedDuringAPauseKeepsItsAge() throws Exception {
        Properties settings = application("closed");
        run(Tables.of("closed", settings), settings, ROWS);
        Tables.fill(lab, "closed-rows-changelog", ROWS, ROWS + 1);
        age(state("closed"), Duration.ofHours(2));
        try (KafkaStreams streams = new KafkaStreams(Tables.of("closed", settings), settings)) {
            startPaused(streams);
        }
        keepTombstones("closed-rows-changelog", Duration.ofHours(1));
        assertEquals(ROWS + 1, run(Tables.of("closed", settings), settings, ROWS + 1));
    }

    @Test
    void aStoreWhoseChangelogWasTrimmedDuringAPauseIsRestoredInFull() throws Exception {
        Properties settings = application("trimmed", "topology.optimization=all");
        run(Tables.of("trimmed", settings), settings, ROWS);
        TopicPartition input = new TopicPartition("trimmed", 0);
        Tables.fill(lab, "trimmed", ROWS, ROWS + 10);
        lab.admin().groupOffsets().commit("trimmed", Map.of(input, ROWS + 10L));
        try (KafkaStreams streams = new KafkaStreams(Tables.of("trimmed", settings), settings)) {
            startPaused(streams);
            lab.admin().offsets().deleteRecords(Map.of(input, ROWS + 7L)).await().all();
            streams.resume();
            Tables.untilHas(streams, 3);
        }
    }

    @Test
    void anInputMayBeNamedLikeTheChangelogOfAnotherApplication() throws Exception {
        Properties settings = application("billing-rows-changelog", "application.id=shop", "topology.optimization=all");
        run(Tables.of("billing-rows-changelog", settings), settings, ROWS);
        assertEquals(0, run(Tables.of("billing-rows-changelog", settings), settings, ROWS));
    }

    private static Topology global(String topic) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.globalTable(topic, Tables.onDisk(Tables.STORE));
        return builder.build();
    }

    @Test
    void aGlobalStoreIsRestoredIfItIsCorruptOrOfAFormerTopic() throws Exception {
        Properties settings = application("global");
        assertEquals(ROWS, run(global("global"), settings, ROWS));
        assertEquals(0, run(global("global"), settings, ROWS));
        corrupt(state("global"));
        assertEquals(ROWS, run(global("global"), settings, ROWS));
        lab.admin().topics().delete("global");
        lab.create("global", 1);
        Tables.fill(lab, "global", 2 * ROWS, 3 * ROWS + 1);
        assertEquals(ROWS + 1, run(global("global"), settings, ROWS + 1));
    }

    /// Runs a version of the application in which the table's store has another name.
    private static void runRenamed(String topic, boolean isGlobal, Properties settings) throws InterruptedException {
        StreamsBuilder builder = new StreamsBuilder();
        if (isGlobal) builder.globalTable(topic, Tables.onDisk("renamed"));
        else builder.table(topic, Tables.onDisk("renamed"));
        try (KafkaStreams streams = new KafkaStreams(builder.build(), settings)) {
            streams.start();
            Lab.untilRunning(streams);
        }
    }

    @Test
    void aStoreThatComesBackWithARollbackKeepsItsAge() throws Exception {
        Properties settings = application("back");
        run(Tables.of("back", settings), settings, ROWS);
        runRenamed("back", false, settings);
        Tables.fill(lab, "back-rows-changelog", ROWS, ROWS + 1);
        assertEquals(1, run(Tables.of("back", settings), settings, ROWS + 1), "it was left out for a moment");
        age(state("back"), Duration.ofDays(8));
        runRenamed("back", false, settings);
        Tables.fill(lab, "back-rows-changelog", ROWS + 1, ROWS + 2);
        assertEquals(ROWS + 2, run(Tables.of("back", settings), settings, ROWS + 2));
    }

    @Test
    void aGlobalStoreThatComesBackWithARollbackKeepsItsAge() throws Exception {
        lab.admin().topics().create(new TopicSpec("shared", 1, (short) 1, Map.of("cleanup.policy", "compact")), false);
        Tables.fill(lab, "shared", 0, ROWS);
        Properties settings = lab.settings("shared", "shared");
        run(global("shared"), settings, ROWS);
        age(state("shared"), Duration.ofDays(8));
        runRenamed("shared", true, settings);
        Tables.fill(lab, "shared", ROWS, ROWS + 1);
        assertEquals(ROWS + 1, run(global("shared"), settings, ROWS + 1));
    }

    @Test
    void aStoreThatComesBackAfterAResetIsNotOfItsNewChangelog() throws Exception {
        Properties settings = application("anew");
        run(Tables.of("anew", settings), settings, ROWS);
        runRenamed("anew", false, settings);
        lab.admin().topics().delete("anew-rows-changelog");
        lab.create("anew-rows-changelog", 1);
        Tables.fill(lab, "anew-rows-changelog", 2 * ROWS, 3 * ROWS + 1);
        assertEquals(ROWS + 1, rowsAtStart(Tables.of("anew", settings), settings));
    }

    private static int rowsAtStart(Topology topology, Properties settings) throws InterruptedException {
        try (KafkaStreams streams = new KafkaStreams(topology, settings)) {
            LongAdder restored = Tables.countRestored(streams);
            streams.start();
            Lab.untilRunning(streams);
            int rows = 0;
            try (var all = streams.store(fromNameAndType(Tables.STORE, keyValueStore())).all()) {
                for (; all.hasNext(); all.next()) rows++;
            }
            assertEquals(rows, restored.sum(), "the store has rows that are not of its topic");
            return rows;
        }
    }

    @Test
    void aStoreForgetsTheRowsOfTheTopicThatItWasFilledFromBefore() throws Exception {
        Properties settings = application("first");
        lab.create("second", 1);
        Tables.fill(lab, "second", ROWS, ROWS + 5);
        run(global("first"), settings, ROWS);
        assertEquals(5, rowsAtStart(global("second"), settings));
        assertEquals(ROWS, rowsAtStart(global("first"), settings));
    }

    @Test
    void aGlobalStoreOfKafkaStreamsMissesNoRecord() throws Exception {
        Properties settings = application("theirs");
        Properties theirs = new Properties();
        for (String key : List.of("application.id", "bootstrap.servers", "state.dir")) {
            theirs.put(key, settings.get(key));
        }
        var builder = new org.apache.kafka.streams.StreamsBuilder();
        var text = org.apache.kafka.common.serialization.Serdes.String();
        builder.globalTable("theirs", org.apache.kafka.streams.kstream.Consumed.with(text, text),
                org.apache.kafka.streams.kstream.Materialized.as(Tables.STORE));
        try (var streams = new org.apache.kafka.streams.KafkaStreams(builder.build(), theirs)) {
            streams.start();
        }
        Tables.fill(lab, "theirs", ROWS, ROWS + 2);
        assertEquals(2, run(global("theirs"), settings, ROWS + 2));
    }

    private static CompletableFuture<Throwable> heard(KafkaStreams streams, StreamThreadExceptionResponse response) {
        CompletableFuture<Throwable> heard = new CompletableFuture<>();
        streams.setUncaughtExceptionHandler(failure -> {
            heard.complete(failure);
            return response;
        });
        return heard;
    }

    @Test
    void anErrorOnTheEventLoopFailsTheInstanceWithItsCause() throws Exception {
        Properties settings = application("error", "num.stream.threads=2");
        try (KafkaStreams streams = new KafkaStreams(Tables.of("error", settings), settings)) {
            CompletableFuture<Throwable> heard = heard(streams, StreamThreadExceptionResponse.REPLACE_THREAD);
            streams.start();
            Tables.untilHas(streams, ROWS);
            Error error = new StackOverflowError("of a plug-in");
            ((LibraryWorld) field(field(field(streams, "engine"), "application"), "world")).loops().data(0).post(() -> {
                throw error;
            });
            assertSame(error, heard.get(40, TimeUnit.SECONDS));
            Lab.until("failed", () -> streams.state() == KafkaStreams.State.ERROR);
        }
    }

    private static Object field(Object of, String name) throws ReflectiveOperationException {
        Field field = of.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(of);
    }
}
