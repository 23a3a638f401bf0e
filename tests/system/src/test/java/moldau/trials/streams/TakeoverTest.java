package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// One application, run by Apache Kafka Streams and by ours: one after the other, and side by side.
/// Every record is counted once, whoever counts.
@Tag("long")
@Tag("libraries")
class TakeoverTest {
    private static final int KEYS = 20;

    @TempDir
    Path home;

    private Lab lab;
    private final Map<String, Integer> written = new HashMap<>();
    private int total;
    private boolean onDisk;

    @BeforeEach
    void start() {
        lab = Lab.ours(home);
        lab.create("in", 4);
        lab.create("out", 1);
    }

    @AfterEach
    void stop() throws Exception {
        lab.close();
    }

    /// Counts the records of each key, with a store of the same name in both libraries.
    private AutoCloseable ours(String instance) {
        var streams = new moldau.streams.KafkaStreams(CountedWords.ours(onDisk), lab.settings("app", instance));
        streams.start();
        return streams;
    }

    private AutoCloseable apaches(String instance) {
        Properties settings = lab.settings("app", instance);
        String serde = "org.apache.kafka.common.serialization.Serdes$StringSerde";
        settings.put("default.key.serde", serde);
        settings.put("default.value.serde", serde);
        var streams = new org.apache.kafka.streams.KafkaStreams(CountedWords.apaches(onDisk), settings);
        streams.start();
        var leave = org.apache.kafka.streams.CloseOptions.groupMembershipOperation(
                org.apache.kafka.streams.CloseOptions.GroupMembershipOperation.LEAVE_GROUP);
        return () -> streams.close(leave.withTimeout(Duration.ofSeconds(30)));
    }

    private void write(int count) {
        List<String> records = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String key = "k" + (total + i) % KEYS;
            records.add(key + "=x");
            written.merge(key, 1, Integer::sum);
        }
        total += count;
        lab.write("in", records.toArray(String[]::new));
    }

    /// Each count of each key came out once, and in order.
    private void check() {
        Map<String, List<Integer>> counts = new HashMap<>();
        for (String each : lab.read("out", total)) {
            String[] parts = each.split("=");
            counts.computeIfAbsent(parts[0], _ -> new ArrayList<>()).add(Integer.parseInt(parts[1]));
        }
        written.forEach((key, count) -> {
            List<Integer> expected = new ArrayList<>();
            for (int i = 1; i <= count; i++) expected.add(i);
            assertEquals(expected, counts.get(key), key);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oursGoesOnWhereApachesStoppedAndBack(boolean onDisk) throws Exception {
        this.onDisk = onDisk;
        write(500);
        try (var _ = apaches("one")) {
            lab.read("out", 100);
        }
        try (var _ = ours("one")) {
            write(300);
            lab.read("out", 650);
        }
        try (var _ = apaches("two")) {
            write(200);
            check();
        }
        try (var _ = ours("two")) {
            write(100);
            check();
        }
    }

    @Test
    void bothShareTheTasksOfOneGroup() throws Exception {
        write(200);
        try (var _ = apaches("one")) {
            check();
            try (var _ = ours("two")) {
                write(200);
                check();
                Thread.sleep(2_000);
                write(200);
                check();
            }
            write(200);
            check();
        }
    }

    @Test
    void apachesJoinsAGroupThatOursLeads() throws Exception {
        write(200);
        try (var _ = ours("one")) {
            check();
            try (var _ = apaches("two")) {
                Thread.sleep(2_000);
                write(200);
                check();
            }
            write(200);
            check();
        }
    }
}
