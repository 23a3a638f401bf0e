package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import moldau.streams.KafkaStreams;
import moldau.streams.StreamsBuilder;
import moldau.streams.errors.StreamsException;
import moldau.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What an application cannot work with is refused, and the words say what to do.
@Tag("long")
@Tag("libraries")
class StrangeStateTest {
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

    private void runOnce(String application) {
        lab.write("in", "a=x", "b=x");
        try (KafkaStreams streams = new KafkaStreams(CountedWords.ours(true), lab.settings(application, "1"))) {
            streams.start();
            lab.read("out", 2);
        }
    }

    @Test
    void theStateOfAnotherApplication() throws Exception {
        runOnce("before");
        Files.move(home.resolve("state-1/before"), home.resolve("state-1/after"));

        try (KafkaStreams streams = new KafkaStreams(CountedWords.ours(true), lab.settings("after", "1"))) {
            String said = assertThrows(StreamsException.class, streams::start).getMessage();
            assertTrue(said.contains("before-counts-changelog") && said.contains("Set application.id back"), said);
        }
    }

    @Test
    void aDirectoryThatIsInUse() throws Exception {
        try (KafkaStreams first = new KafkaStreams(CountedWords.ours(true), lab.settings("app", "1"));
                KafkaStreams second = new KafkaStreams(CountedWords.ours(true), lab.settings("app", "1"))) {
            first.start();
            String said = assertThrows(StreamsException.class, second::start).getMessage();
            assertTrue(said.contains("need different settings of state.dir"), said);
            Lab.untilRunning(first);
        }
    }

    @Test
    void aTopicThatIsNotThere() throws Exception {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("inn").to("out");
        String said = failure(builder, "lost");
        assertTrue(said.contains("topics that do not exist: inn. Create them"), said);
    }

    @Test
    void aTopologyWhoseTopicsHaveOtherPartitions() throws Exception {
        runOnce("grown");
        lab.create("wider", 5);
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("wider").groupByKey()
                .count(moldau.streams.kstream.Materialized.as("counts"));
        String said = failure(builder, "grown");
        assertTrue(said.contains("grown-counts-changelog has 2 partitions, but the application needs 5"), said);
        assertTrue(said.contains("reset the application"), said);
    }

    /// What the exception handler hears, after which the instance ends.
    private String failure(StreamsBuilder builder, String application) throws Exception {
        var heard = new CompletableFuture<Throwable>();
        try (KafkaStreams streams = new KafkaStreams(builder.build(), lab.settings(application, "2"))) {
            streams.setUncaughtExceptionHandler(failure -> {
                heard.complete(failure);
                return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
            });
            streams.start();
            String said = heard.get(40, TimeUnit.SECONDS).getMessage();
            Lab.until("ended", () -> streams.state() == KafkaStreams.State.ERROR);
            assertEquals(KafkaStreams.State.ERROR, streams.state());
            return said;
        }
    }
}
