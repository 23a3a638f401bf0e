package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import moldau.base.os.FileTree;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.TopicSpec;
import moldau.streams.KafkaStreams;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The machine of an application loses its power while the application restores, commits and takes snapshots. What is
/// left of its state directory and its snapshot directory leads to the fold of the changelog. It needs root for a loop
/// device. It cuts the power twice; `-Dstreams.power.cuts=20` does it more often.
@Tag("long")
@Tag("slow")
@Tag("libraries")
class PowerCutTest {
    private static final int CUTS = Integer.getInteger("streams.power.cuts", 2);
    private static final int KEYS = 30_000;
    private static final String CHANGELOG = "cut-counts-changelog";

    @TempDir
    Path home;
    private final Random random = new Random(1);
    private Lab lab;
    private LoopDisk disk;
    private int written;

    /// What the application is about when the power goes.
    private enum Moment {
        RESTORING,
        COMMITTING,
        JUST_RESTORED,
        ARCHIVING,
        INSTALLING
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void theStateIsTheFoldOfTheChangelog() throws Exception {
        assumeTrue(LoopDisk.isPossible(), "a loop device needs root");
        try (Lab opened = Lab.ours(home); LoopDisk mounted = new LoopDisk(home)) {
            lab = opened;
            disk = mounted;
            lab.create("in", 1);
            lab.create("out", 1);
            lab.admin().topics().create(new TopicSpec(CHANGELOG, 1, (short) 1, Map.of("cleanup.policy", "compact")),
                    false);
            lab.write(CHANGELOG, IntStream.range(0, KEYS).mapToObj(key -> "k" + key + "=\0\0\0\0\0\0\0\1")
                    .toArray(String[]::new));
            for (int cut = 0; cut < CUTS; cut++) {
                Moment moment = Moment.values()[cut % Moment.values().length];
                runUntil(moment, home.resolve("log-" + cut));
                disk.cutPower();
                check("cut " + cut + ", " + moment);
            }
        }
    }

    private Properties settings(Path root) throws IOException {
        Properties settings = lab.settings("cut", "");
        settings.putAll(Map.of("state.dir", root.resolve("state").toString(), "group.instance.id", "one",
                "processing.guarantee", "exactly_once_v2", "acceptable.recovery.lag", "100",
                "moldau.snapshot.dir", Files.createDirectories(root.resolve("snapshots")).toString(),
                "moldau.snapshot.interval.ms", "200"));
        return settings;
    }

    private void runUntil(Moment moment, Path log) throws Exception {
        Path state = disk.path().resolve("state/cut");
        if (moment != Moment.COMMITTING && moment != Moment.ARCHIVING) FileTree.delete(state.resolve("0_0"));
        if (moment == Moment.RESTORING || moment == Moment.JUST_RESTORED) {
            FileTree.delete(disk.path().resolve("snapshots"));
        }
        Process process = CountingProcess.start(settings(disk.path()), log);
        try {
            switch (moment) {
                case RESTORING -> Lab.until("filled", () -> has(state.resolve("0_0/rocksdb/counts"), ".sst"));
                case JUST_RESTORED -> Lab.until("restored", () -> read(log).contains(CountingProcess.RESTORED));
                case INSTALLING -> Lab.until("installed", () -> has(state.resolve("0_0/rocksdb/counts"), "CURRENT"));
                case COMMITTING -> work(1 + random.nextInt(5));
                case ARCHIVING -> {
                    work(2);
                    long offset = lab.admin().offsets().at(List.of(new TopicPartition(CHANGELOG, 0)),
                            AdminOffsets.LATEST)
                            .values().iterator().next();
                    work(1);
                    Lab.until("archived", () -> Tables.archivedOffset(disk.path().resolve("snapshots/cut")) >= offset);
                    feed();
                }
            }
            // This spreads the cuts over the steps that follow.
            Thread.sleep(random.nextInt(moment == Moment.COMMITTING || moment == Moment.ARCHIVING ? 200 : 30));
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private static boolean has(Path directory, String end) {
        String[] names = directory.toFile().list((_, name) -> name.endsWith(end));
        return names != null && names.length > 0;
    }

    private static String read(Path log) {
        try {
            return Files.readString(log);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// Waits for so many commits, and leaves the application at work on the next.
    private void work(int commits) throws InterruptedException {
        for (int i = 0; i < commits; i++) {
            feed();
            Lab.until("committed", () -> Tables.committed(lab, "cut") == written);
        }
        feed();
    }

    private void feed() {
        lab.write("in", random.ints(500, 0, KEYS + 1_000).mapToObj(key -> "k" + key + "=x").toArray(String[]::new));
        written += 500;
    }

    /// On a copy, so that the next process finds the disk as the power cut has left it.
    private void check(String what) throws Exception {
        Path copy = home.resolve("copy");
        LoopDisk.run("cp", "-a", disk.path().toString(), copy.toString());
        try (KafkaStreams streams = new KafkaStreams(CountedWords.ours(true), settings(copy))) {
            LongAdder restored = Tables.countRestored(streams);
            streams.start();
            Lab.untilRunning(streams);
            Lab.until("committed", () -> Tables.committed(lab, "cut") == written);
            Map<String, Long> rows = Tables.rows(streams, "counts");
            assertTrue(fold().equals(rows), what + ": the store differs from its changelog");
            assertEquals(KEYS + written, rows.values().stream().mapToLong(Long::longValue).sum(), what);
            System.out.println(what + ": " + restored + " records were restored");
        }
        FileTree.delete(copy);
    }

    private Map<String, Long> fold() {
        Map<String, Long> fold = new TreeMap<>();
        for (Received each : lab.readRaw(CHANGELOG, KEYS + written)) {
            fold.put(Lab.text(each.key()), ByteBuffer.wrap(each.value()).getLong());
        }
        return fold;
    }
}
