package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import moldau.base.failure.Exit;
import moldau.cli.Main;
import moldau.cli.terminal.Terminal;
import moldau.streams.CloseOptions;
import moldau.streams.KafkaStreams;
import moldau.streams.StreamsBuilder;
import moldau.streams.Topology;
import moldau.streams.kstream.Materialized;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `moldau stream` beside applications of both libraries.
@Tag("long")
@Tag("libraries")
class StreamCommandTest {
    @TempDir
    Path home;

    private Lab lab;

    private record Said(int exit, String out, String err) {}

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

    private Said say(String... words) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var terminal = new Terminal(new ByteArrayInputStream(new byte[0]),
                new PrintStream(out, true, StandardCharsets.UTF_8), new PrintStream(err, true, StandardCharsets.UTF_8),
                Map.of("MOLDAU_BROKERS", lab.address()), false, false, false);
        int exit = Main.run(terminal, List.of(words));
        return new Said(exit, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private static Topology words(String store) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("in").groupBy((_, word) -> word)
                .count(Materialized.as(store)).toStream().mapValues(String::valueOf).to("out");
        return builder.build();
    }

    @Test
    void anApplicationIsSeenWithItsTasksAndWhatTheNextWouldLose() throws Exception {
        lab.write("in", "1=a", "2=b", "3=a");
        Properties settings = lab.settings("words", "one");
        settings.put("num.standby.replicas", "1");
        settings.put("dsl.store.suppliers.class",
                "moldau.streams.state.BuiltInDslStoreSuppliers$InMemoryDslStoreSuppliers");
        try (KafkaStreams streams = new KafkaStreams(words("counts"), settings)) {
            streams.start();
            lab.read("out", 2);
            Lab.until("without lag", () -> say("stream", "ls", "-o", "json").out().contains("\"lag\":0}"));

            assertEquals("words\n", say("stream", "ls", "-o", "name").out());
            String described = say("stream", "describe", "words").out();
            assertTrue(described.startsWith("words: Stable, instances 1, threads 1, tasks 4, lag 0\nstores: counts\n"),
                    described);
            assertTrue(described.contains("words-counts-repartition"), described);
            assertEquals(4, say("stream", "describe", "words", "-o", "json").out().lines().count());

            assertEquals("""
                    sub-topology 0
                      in
                      └─ tasks 0_0 to 0_1

                    sub-topology 1
                      words-counts-repartition
                      └─ tasks 1_0 to 1_1

                    stores
                      counts
                    """, say("stream", "topology", "words").out());
            Path next = Files.writeString(home.resolve("next.txt"), words("totals").describe().toString());
            Said lost = say("stream", "topology", "words", next.toString());
            assertEquals(Exit.FAILED, lost.exit());
            assertTrue(lost.out().contains(
                    "lost   store counts: its changelog topic words-counts-changelog is no longer read"),
                    lost.out());
            Files.writeString(next, words("counts").describe().toString());
            assertEquals(new Said(Exit.OK, "Nothing is lost.\n", ""),
                    say("stream", "topology", "words", next.toString()));
        }
    }

    @Test
    void anApplicationBeginsAnew() throws Exception {
        lab.write("in", "1=a", "2=b");
        for (int run = 1; run <= 2; run++) {
            Properties settings = lab.settings("again", "" + run);
            KafkaStreams streams = new KafkaStreams(words("counts"), settings);
            streams.start();
            lab.read("out", 2 * run);
            assertEquals(Exit.FAILED, say("stream", "reset", "again", "--yes").exit());
            streams.close(CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));

            Said said = say("stream", "reset", "again", "--yes");

            assertEquals(new Said(Exit.OK, """
                    This will delete topic again-counts-changelog
                    This will delete topic again-counts-repartition
                    This will rewind topic in to its start
                    """, ""), said);
        }
        assertEquals(List.of("a=1", "a=1", "b=1", "b=1"), lab.read("out", 4).stream().sorted().toList());
    }

    @Test
    void thoseOfKafkaStreamsAreSeenAlike() throws Exception {
        Properties settings = lab.settings("old", "one");
        settings.put("default.key.serde", "org.apache.kafka.common.serialization.Serdes$StringSerde");
        settings.put("default.value.serde", "org.apache.kafka.common.serialization.Serdes$StringSerde");
        settings.put("application.server", "localhost:7000");
        lab.write("in", "1=a");
        try (var streams = new org.apache.kafka.streams.KafkaStreams(CountedWords.apaches(false), settings)) {
            streams.start();
            lab.read("out", 1);

            String described = say("stream", "describe", "old", "--tasks").out();

            assertTrue(described.contains("old: Stable, instances 1, threads 1, tasks 2"), described);
            assertTrue(described.contains("0_1") && described.contains("localhost:7000"), described);
        }
    }

    @Test
    void anApplicationThatIsNotThereIsExitThree() {
        Said said = say("stream", "describe", "nobody");

        assertEquals(Exit.NOT_FOUND, said.exit());
        assertTrue(said.err().contains("moldau stream ls"), said.err());
    }
}
