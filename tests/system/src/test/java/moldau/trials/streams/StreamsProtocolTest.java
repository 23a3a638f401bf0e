package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import moldau.cli.Main;
import moldau.cli.terminal.Terminal;
import moldau.streams.KafkaStreams;
import moldau.streams.StreamsBuilder;
import moldau.streams.Topology;
import moldau.streams.errors.MissingSourceTopicException;
import moldau.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import moldau.streams.kstream.Materialized;
import moldau.streams.state.Stores;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Our Streams with `group.protocol=streams` on a node of ours, and what the commands say of such a group.
@Tag("long")
@Tag("libraries")
class StreamsProtocolTest {
    /// Of a node whose streams groups do not keep tests waiting.
    static final Map<String, String> PROMPT = Map.of(
            "group.streams.initial.rebalance.delay.ms", "0", "group.streams.assignment.interval.ms", "0",
            "group.streams.min.heartbeat.interval.ms", "200", "group.streams.heartbeat.interval.ms", "200",
            "group.streams.num.standby.replicas", "1");

    @TempDir
    static Path home;
    private static Lab lab;

    @BeforeAll
    static void start() {
        lab = Lab.ours(home, PROMPT);
    }

    @AfterAll
    static void stop() throws Exception {
        lab.close();
    }

    /// Counts the values of `NAME-in` into `NAME-out`.
    private static Topology words(String name, String store) {
        var builder = new StreamsBuilder();
        builder.<String, String>stream(name + "-in").groupBy((_, word) -> {
            if (word.equals("poison")) throw new IllegalStateException(word);
            return word;
        }).count(Materialized.<String, Long>as(Stores.inMemoryKeyValueStore(store)).withCachingDisabled())
                .toStream().mapValues(String::valueOf).to(name + "-out");
        return builder.build();
    }

    private static void create(String name) {
        lab.create(name + "-in", 2);
        lab.create(name + "-out", 1);
    }

    private static KafkaStreams instance(String name, int number, String store, String protocol) {
        Properties settings = lab.settings(name, name + number);
        settings.put("group.protocol", protocol);
        settings.put("application.server", "instance:" + number);
        return new KafkaStreams(words(name, store), settings);
    }

    private static KafkaStreams started(String name, int number, String store) throws InterruptedException {
        KafkaStreams streams = instance(name, number, store, "streams");
        streams.start();
        Lab.untilRunning(streams);
        return streams;
    }

    private static void untilStable(String name, int members) throws InterruptedException {
        Lab.until("stable", () -> {
            var group = lab.admin().groups().describe(name);
            return group.state().equals("Stable") && group.members().size() == members;
        });
    }

    /// What a command prints, with one space between words.
    private static List<String> say(String line) {
        return say(lab, line);
    }

    static List<String> say(Lab lab, String line) {
        var out = new ByteArrayOutputStream();
        var print = new PrintStream(out, true, StandardCharsets.UTF_8);
        Main.run(new Terminal(new ByteArrayInputStream(new byte[0]), print, print,
                Map.of("MOLDAU_BROKERS", lab.address()), false, false, false),
                List.of(line.replace("@", "--bootstrap-server " + lab.address()).split(" ")));
        return out.toString(StandardCharsets.UTF_8).lines().map(each -> each.trim().replaceAll(" +", " "))
                .filter(each -> !each.isEmpty()).toList();
    }

    @Test
    void instancesShareTasksKeepCopiesAndKnowWhereStoresAre() throws Exception {
        create("two");
        try (KafkaStreams second = started("two", 2, "counts")) {
            try (KafkaStreams first = started("two", 1, "counts")) {
                untilStable("two", 2);
                lab.write("two-in", "1=a", "2=b", "3=a");
                assertEquals(List.of("a=1", "a=2", "b=1"), lab.read("two-out", 3).stream().sorted().toList());
                Lab.until("known", () -> first.metadataForAllStreamsClients().stream()
                        .filter(each -> each.topicPartitions().size() == 2 && each.standbyTopicPartitions().size() == 1)
                        .count() == 2);
                assertTrue(say("stream describe two").getFirst()
                        .startsWith("two: Stable, instances 2, threads 2, tasks 4"));
                assertTrue(say("group describe two").getFirst().contains("streams group at epoch"));
                assertEquals(2, say("kafka-streams-groups @ --describe --group two --members").stream()
                        .filter(each -> each.matches(".* ACTIVE: 0:\\[.\\]; 1:\\[.\\]; STANDBY: 1:\\[.\\];")).count());
            }
            lab.write("two-in", "1=a", "2=b");
            assertEquals(List.of("a=3", "b=2"), lab.read("two-out", 5).stream().skip(3).sorted().toList());
            Lab.untilRunning(second);
        }
    }

    @Test
    void aChangedProgramGoesOnWhereTheOldOneStoppedAndCanBeReset() throws Exception {
        create("new");
        lab.write("new-in", "1=a");
        try (var _ = started("new", 1, "old")) {
            lab.read("new-out", 1);
        }
        lab.write("new-in", "1=b");
        try (var _ = started("new", 1, "counts")) {
            assertEquals(List.of("a=1", "b=1"), lab.read("new-out", 2));
            assertTrue(say("kafka-streams-application-reset @ --application-id new").getFirst()
                    .contains("still active"));
        }
        assertTrue(say("kafka-streams-groups @ --list --state Empty").contains("new Empty"));
        assertEquals(List.of("GROUP TOPIC PARTITION NEW-OFFSET", "new new-in 0 0", "new new-in 1 0"),
                say("kafka-streams-groups @ --reset-offsets --group new --input-topic new-in --to-earliest --execute"));
        assertTrue(say("kafka-streams-application-reset @ --application-id new --internal-topics new-old-changelog")
                .contains("Deleting specified internal topics [new-old-changelog]"));
        assertEquals(List.of("Deletion of requested streams groups ('new') was successful.",
                "Deletion of associated internal topics of the streams groups ('new') was successful."),
                say("kafka-streams-groups @ --delete --group new --delete-all-internal-topics"));
        assertEquals(List.of("new-in", "new-old-repartition", "new-out"), lab.admin().topics().list().stream()
                .map(each -> each.name()).filter(each -> each.startsWith("new-")).sorted().toList());
    }

    @Test
    void aStaticInstanceIsWaitedForAndTakesItsPlaceAgain() throws Exception {
        create("fixed");
        Properties settings = lab.settings("fixed", "fixed");
        settings.putAll(Map.of("group.protocol", "streams", "group.instance.id", "one"));
        for (int life = 0; life < 2; life++) {
            try (var streams = new KafkaStreams(words("fixed", "counts"), settings)) {
                streams.start();
                lab.write("fixed-in", "1=a");
                assertEquals("a=" + (life + 1), lab.read("fixed-out", life + 1).getLast());
            }
            assertEquals(List.of(-2),
                    lab.admin().groups().describe("fixed").members().stream().map(each -> each.epoch()).toList());
        }
    }

    @Test
    void oneInstanceCanEndAll() throws Exception {
        create("end");
        try (KafkaStreams first = instance("end", 1, "counts", "streams");
                KafkaStreams second = instance("end", 2, "counts", "streams")) {
            for (KafkaStreams each : List.of(first, second)) {
                each.setUncaughtExceptionHandler(_ -> StreamThreadExceptionResponse.SHUTDOWN_APPLICATION);
                each.start();
                Lab.untilRunning(each);
            }
            untilStable("end", 2);
            lab.write("end-in", "1=poison");
            Lab.until("ended", () -> first.state() == KafkaStreams.State.ERROR && second.state() == first.state());
        }
    }

    @Test
    void aMissingSourceEndsTheInstance() throws Exception {
        var failure = new CompletableFuture<Throwable>();
        try (KafkaStreams streams = instance("none", 1, "counts", "streams")) {
            streams.setUncaughtExceptionHandler(why -> {
                failure.complete(why);
                return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
            });
            streams.start();
            Throwable why = failure.get(Lab.PATIENCE.toSeconds(), TimeUnit.SECONDS);
            assertTrue(assertInstanceOf(MissingSourceTopicException.class, why).getMessage().contains("none-in"));
        }
    }

    @Test
    void besideClassicInstancesItIsOneOfThem() throws Exception {
        create("mixed");
        try (KafkaStreams classic = instance("mixed", 1, "counts", "classic")) {
            classic.start();
            Lab.untilRunning(classic);
            try (var _ = started("mixed", 2, "counts")) {
                untilStable("mixed", 2);
                assertEquals("consumer", lab.admin().groups().describe("mixed").protocolType());
            }
        }
    }
}
