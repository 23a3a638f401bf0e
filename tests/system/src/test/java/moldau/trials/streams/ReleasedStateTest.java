package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.streams.KafkaStreams;
import moldau.streams.engine.store.DiskOffsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// This version takes over from the released one, and runs beside it. `-Dmoldau.released=DIRECTORY` names the
/// directory that has the released jars: `lib` of an installation.
@Tag("long")
@Tag("libraries")
class ReleasedStateTest {
    private static final int KEYS = 500;

    @TempDir
    Path home;
    private Lab lab;
    private String jars;

    @BeforeEach
    void start() throws IOException {
        String released = System.getProperty("moldau.released");
        assumeTrue(released != null, "-Dmoldau.released does not name the jars of the released version");
        try (Stream<Path> all = Files.list(Path.of(released))) {
            jars = all.filter(each -> each.getFileName().toString().matches("moldau-(base|wire|client|streams)-.*"))
                    .map(each -> each + File.pathSeparator).collect(Collectors.joining());
        }
        assertTrue(jars.contains("moldau-streams"), jars);
        lab = Lab.ours(home);
        lab.create("in", 1);
        lab.create("out", 1);
        Tables.fill(lab, "in", 0, KEYS);
    }

    @AfterEach
    void stop() throws Exception {
        if (lab != null) lab.close();
    }

    private Properties settings(String instance, Map<String, String> more) {
        Properties settings = lab.settings("app", instance);
        settings.putAll(Map.of("processing.guarantee", "exactly_once_v2", "acceptable.recovery.lag", "10"));
        settings.putAll(more);
        return settings;
    }

    /// @return how many records it restored until it had all counts
    private long takeOver(Properties settings) throws InterruptedException {
        try (KafkaStreams streams = new KafkaStreams(CountedWords.ours(true), settings)) {
            LongAdder restored = Tables.countRestored(streams);
            streams.start();
            Lab.untilRunning(streams);
            assertEquals(Collections.nCopies(KEYS, 1L), List.copyOf(Tables.rows(streams, "counts").values()));
            return restored.sum();
        }
    }

    @Test
    void itsStateDirectoryAndItsSnapshotsOpen() throws Exception {
        Path shared = Files.createDirectory(home.resolve("shared"));
        Map<String, String> archiving =
                Map.of("moldau.snapshot.dir", "" + shared, "moldau.snapshot.interval.ms", "100");
        Process released = CountingProcess.start(settings("released", archiving), home.resolve("log"), jars);
        try {
            Lab.until("archived", () -> Tables.archivedOffset(shared.resolve("app")) >= KEYS - 1
                    && Tables.committed(lab, "app") == KEYS);
        } finally {
            released.destroyForcibly().waitFor();
        }
        assertEquals(0, takeOver(settings("released", Map.of())));
        assertEquals(0, takeOver(settings("new", archiving)));
    }

    @Test
    void bothVersionsReadTheChangelogWhenTheOtherOneHasTheTask() throws Exception {
        Map<String, String> copying =
                Map.of("moldau.snapshot.port", "0", "moldau.snapshot.host", "127.0.0.1", "num.standby.replicas", "1");
        Process released = CountingProcess.start(settings("first", copying), home.resolve("first"), jars);
        try (KafkaStreams ours = new KafkaStreams(CountedWords.ours(true), settings("second", copying))) {
            Lab.until("committed", () -> Tables.committed(lab, "app") == KEYS);
            ours.start();
            Lab.until("on standby", () -> ours.allLocalStorePartitionLags().getOrDefault("counts", Map.of()).values()
                    .stream().anyMatch(each -> each.offsetLag() < 10));
            released.destroyForcibly().waitFor();
            Lab.until("taken over", () -> {
                Map<String, Long> rows = Tables.rows(ours, "counts");
                return rows != null && rows.size() == KEYS;
            });
            released = CountingProcess.start(settings("third", copying), home.resolve("third"), jars);
            Path third = home.resolve("state-third/app/0_0");
            Lab.until("on standby", () -> DiskOffsets.of(third.toFile()).values().stream()
                    .anyMatch(each -> each >= KEYS - 1));
            assertFalse(Files.readString(home.resolve("third")).contains("got no snapshot"), "it has called in vain");
        } finally {
            released.destroyForcibly().waitFor();
        }
    }
}
