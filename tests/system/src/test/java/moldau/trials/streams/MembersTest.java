package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicReference;
import moldau.streams.KafkaStreams;
import moldau.streams.Topology;
import moldau.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import moldau.streams.processor.api.ContextualProcessor;
import moldau.streams.processor.api.Record;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Threads and instances that share an application's work, come and go, and fail.
@Tag("long")
@Tag("libraries")
class MembersTest {
    @TempDir
    Path home;

    private Lab lab;

    @BeforeEach
    void start() {
        lab = Lab.ours(home);
        lab.create("in", 6);
        lab.create("out", 1);
    }

    @AfterEach
    void stop() throws Exception {
        lab.close();
    }

    /// Passes records on; fails at the value `bad`, as often as it may.
    private static Topology passing(AtomicReference<String> bad) {
        return new Topology().addSource("in", "in").addProcessor("pass", () ->
                new ContextualProcessor<String, String, String, String>() {
                    @Override
                    public void process(Record<String, String> record) {
                        if (record.value().equals(bad.get())) {
                            bad.set(null);
                            throw new IllegalStateException("a bad value");
                        }
                        context().forward(record);
                    }
                }, "in").addSink("out", "out", "pass");
    }

    private KafkaStreams instance(String name, int threads, AtomicReference<String> bad) {
        Properties settings = lab.settings("members", name);
        settings.put("num.stream.threads", threads);
        return new KafkaStreams(passing(bad), settings);
    }

    private void writeMany(String prefix, List<String> sent) {
        String[] records = new String[60];
        for (int i = 0; i < records.length; i++) records[i] = prefix + i + "=" + prefix;
        lab.write("in", records);
        sent.addAll(List.of(records));
    }

    private void allCame(List<String> sent) {
        List<String> came = lab.read("out", sent.size());
        assertEquals(sent.stream().sorted().toList(), came.stream().distinct().sorted().toList());
        assertEquals(sent.size(), came.size(), "done twice");
    }

    @Test
    void instancesShareTheWorkAndTakeItOver() throws InterruptedException {
        List<String> sent = new ArrayList<>();
        KafkaStreams one = instance("one", 2, new AtomicReference<>());
        KafkaStreams two = instance("two", 1, new AtomicReference<>());
        try (one; two) {
            one.start();
            writeMany("a", sent);
            Lab.untilRunning(one);
            two.start();
            writeMany("b", sent);
            Lab.until("shared", () -> two.state() == KafkaStreams.State.RUNNING
                    && one.state() == KafkaStreams.State.RUNNING);
            writeMany("c", sent);
            allCame(sent);
            assertTrue(one.addStreamThread().isPresent());
            writeMany("d", sent);
            one.close();
            writeMany("e", sent);
            allCame(sent);
        }
    }

    @Test
    void aThreadThatFailsIsReplaced() throws InterruptedException {
        List<String> sent = new ArrayList<>();
        try (KafkaStreams streams = instance("one", 2, new AtomicReference<>("b"))) {
            streams.setUncaughtExceptionHandler(_ -> StreamThreadExceptionResponse.REPLACE_THREAD);
            streams.start();
            writeMany("a", sent);
            allCame(sent);
            writeMany("b", sent);
            // What the thread had not committed comes again, so no number of results says that all are there.
            Lab.until("all there", () -> lab.readAll("out").containsAll(sent));
        }
    }

    @Test
    void aFailureEndsTheInstanceOrAllOfThem() throws InterruptedException {
        try (KafkaStreams streams = instance("one", 2, new AtomicReference<>("a"))) {
            streams.start();
            writeMany("a", new ArrayList<>());
            Lab.until("ended", () -> streams.state() == KafkaStreams.State.ERROR);
        }
        KafkaStreams one = instance("one", 1, new AtomicReference<>("b"));
        KafkaStreams two = instance("two", 1, new AtomicReference<>("b"));
        try (one; two) {
            for (KafkaStreams each : List.of(one, two)) {
                each.setUncaughtExceptionHandler(_ -> StreamThreadExceptionResponse.SHUTDOWN_APPLICATION);
                each.start();
            }
            writeMany("b", new ArrayList<>());
            Lab.until("ended", () -> one.state() == KafkaStreams.State.ERROR
                    && two.state() == KafkaStreams.State.ERROR);
        }
    }

    @Test
    void aMissingTopicIsNamed() throws InterruptedException {
        AtomicReference<Throwable> why = new AtomicReference<>();
        Topology topology = new Topology().addSource("in", "nowhere").addSink("out", "out", "in");
        try (KafkaStreams streams = new KafkaStreams(topology, lab.settings("missing", "1"))) {
            streams.setUncaughtExceptionHandler(failure -> {
                why.set(failure);
                return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
            });
            streams.start();
            Lab.until("ended", () -> streams.state() == KafkaStreams.State.ERROR);
        }
        assertTrue(why.get().getMessage().contains("nowhere"), why.get().getMessage());
    }
}
