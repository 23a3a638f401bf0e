package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import moldau.client.engine.admin.AdminOffsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A word count and a session count of the DSL, stopped in the middle and gone on by the other library:
/// the totals are exact.
@Tag("long")
@Tag("slow")
@Tag("libraries")
class ProgramTakeoverTest {
    private static final int KEYS = 7;

    @TempDir
    Path home;

    private Lab lab;
    private int lines;

    @BeforeEach
    void start() {
        lab = Lab.ours(home);
        lab.create("in", 3);
        lab.create("words", 1);
        lab.create("sessions", 1);
    }

    @AfterEach
    void stop() throws Exception {
        lab.close();
    }

    private AutoCloseable ours(String instance) {
        var streams = new moldau.streams.KafkaStreams(CountedSessions.ours(), lab.settings("both", instance));
        streams.start();
        return () -> streams.close(moldau.streams.CloseOptions.groupMembershipOperation(
                moldau.streams.CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
    }

    private AutoCloseable apaches(String instance) {
        Properties settings = lab.settings("both", instance);
        String serde = "org.apache.kafka.common.serialization.Serdes$StringSerde";
        settings.put("default.key.serde", serde);
        settings.put("default.value.serde", serde);
        var streams = new org.apache.kafka.streams.KafkaStreams(CountedSessions.apaches(), settings);
        streams.start();
        return () -> streams.close(org.apache.kafka.streams.CloseOptions.groupMembershipOperation(
                org.apache.kafka.streams.CloseOptions.GroupMembershipOperation.LEAVE_GROUP)
                .withTimeout(Duration.ofSeconds(30)));
    }

    /// Lines of two words, 10 ms apart for each key, so that each key has one session throughout.
    private void write(int count) {
        List<String> records = new ArrayList<>();
        for (int i = 0; i < count; i++, lines++) {
            records.add("k" + lines % KEYS + "=all w" + lines % 3 + "@" + (100_000 + lines / KEYS * 10));
        }
        lab.write("in", records.toArray(String[]::new));
    }

    /// The last value of each key that still has one.
    private Map<String, String> table(String topic) {
        Map<String, String> table = new TreeMap<>();
        var end = lab.admin().offsets().at(lab.admin().topics().partitions(topic), AdminOffsets.LATEST);
        int count = (int) end.values().stream().mapToLong(Long::longValue).sum();
        for (var each : lab.readRaw(topic, count)) {
            if (each.value() == null) table.remove(Lab.text(each.key()));
            else table.put(Lab.text(each.key()), Lab.text(each.value()));
        }
        return table;
    }

    private void check() throws InterruptedException {
        Map<String, String> words = new TreeMap<>();
        Map<String, String> sessions = new TreeMap<>();
        words.put("all", "" + lines);
        for (int i = 0; i < 3; i++) words.put("w" + i, "" + (lines + 2 - i) / 3);
        for (int i = 0; i < KEYS; i++) {
            int its = (lines + KEYS - 1 - i) / KEYS;
            sessions.put("k" + i + "/100000/" + (100_000 + (its - 1) * 10), "" + its);
        }
        try {
            Lab.until("counted", () -> table("words").equals(words) && table("sessions").equals(sessions));
        } catch (AssertionError late) {
            assertEquals(words, table("words"));
            assertEquals(sessions, table("sessions"));
        }
    }

    @Test
    void totalsAreExactWhoeverGoesOn() throws Exception {
        write(500);
        try (var _ = apaches("one")) {
            lab.read("words", 4);
            write(300);
        }
        try (var _ = ours("one")) {
            write(300);
            check();
            write(200);
        }
        try (var _ = apaches("two")) {
            write(100);
            check();
        }
        try (var _ = ours("one")) {
            write(100);
            check();
        }
    }
}
