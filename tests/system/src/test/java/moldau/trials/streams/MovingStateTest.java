package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import moldau.cli.Main;
import moldau.cli.terminal.Terminal;
import moldau.client.TopicPartition;
import moldau.client.common.config.ConfigException;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ConfigOp;
import moldau.client.engine.admin.TopicSpec;
import moldau.streams.CloseOptions;
import moldau.streams.KafkaStreams;
import moldau.streams.TaskMetadata;
import moldau.streams.engine.snapshot.ArchivedSnapshot;
import moldau.streams.engine.snapshot.SnapshotArchive;
import moldau.streams.processor.StandbyUpdateListener;
import moldau.streams.processor.StateRestoreListener;
import moldau.streams.processor.TaskId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// State on disk goes to new instances as snapshots, and instances that are closed hand their tasks over.
@Tag("long")
@Tag("libraries")
class MovingStateTest {
    private static final String CHANGELOG = "moving-counts-changelog";
    private static final int KEYS = 2_000;

    @TempDir
    Path home;

    private Lab lab;
    private int rounds;
    /// Records that instances have read from changelogs.
    private final LongAdder replayed = new LongAdder();
    /// How long a standby task takes for each batch of its changelog.
    private volatile long batchMs;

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

    private KafkaStreams instance(String name, String... more) {
        Properties settings = lab.settings("moving", name);
        settings.putAll(Map.of("processing.guarantee", "exactly_once_v2", "acceptable.recovery.lag", "50",
                "moldau.snapshot.port", "0", "moldau.snapshot.host", "127.0.0.1",
                // No task is to move because a member was missed.
                "session.timeout.ms", "300000"));
        for (String each : more) settings.put(each.split("=")[0], each.split("=")[1]);
        KafkaStreams streams = new KafkaStreams(CountedWords.ours(true), settings);
        streams.setGlobalStateRestoreListener(new Counting());
        streams.setStandbyUpdateListener(new Counting());
        streams.start();
        return streams;
    }

    private final class Counting implements StateRestoreListener, StandbyUpdateListener {
        @Override
        public void onBatchRestored(TopicPartition changelog, String store, long last, long count) {
            replayed.add(count);
        }

        @Override
        public void onBatchLoaded(TopicPartition changelog, String store, TaskId task, long last, long count,
                long end) {
            replayed.add(count);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(batchMs));
        }

        @Override
        public void onRestoreStart(TopicPartition changelog, String store, long first, long end) {}

        @Override
        public void onRestoreEnd(TopicPartition changelog, String store, long total) {}

        @Override
        public void onUpdateStart(TopicPartition changelog, String store, long first) {}

        @Override
        public void onUpdateSuspended(TopicPartition changelog, String store, long at, long end, SuspendReason why) {}
    }

    private void write() {
        lab.write("in", IntStream.range(0, KEYS).mapToObj(key -> "k" + key + "=x").toArray(String[]::new));
        rounds++;
    }

    /// Waits for all results, which count each key up by one.
    private void mustHaveCountedOnce() {
        Map<String, Integer> counts = new HashMap<>();
        for (String each : lab.read("out", rounds * KEYS)) {
            assertEquals(counts.merge(each.split("=")[0], 1, Integer::sum), Integer.parseInt(each.split("=")[1]), each);
        }
    }

    private static Set<TaskId> tasks(KafkaStreams streams) {
        if (streams.state() != KafkaStreams.State.RUNNING) return Set.of();
        return streams.metadataForLocalThreads().stream().flatMap(each -> each.activeTasks().stream())
                .map(TaskMetadata::taskId).collect(Collectors.toSet());
    }

    private String describe() {
        var out = new ByteArrayOutputStream();
        var printed = new PrintStream(out, true, StandardCharsets.UTF_8);
        Main.run(new Terminal(new ByteArrayInputStream(new byte[0]), printed, printed,
                Map.of("MOLDAU_BROKERS", lab.address()), false, false, false),
                List.of("stream", "describe", "moving"));
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void aDeploymentCopiesStateAndGivesTasksBack() throws Exception {
        write();
        try (KafkaStreams one = instance("one", "moldau.snapshot.bytes.per.second=15000")) {
            mustHaveCountedOnce();
            Set<TaskId> had;
            try (KafkaStreams two = instance("two")) {
                Lab.until("shared", () -> tasks(one).size() == 2 && tasks(two).size() == 2);
                assertEquals(0, replayed.sum(), "records were read instead of a snapshot");
                had = tasks(two);
                write();
                mustHaveCountedOnce();
                write();
            }
            Lab.until("handed over", () -> tasks(one).size() == 4);
            write();
            mustHaveCountedOnce();
            try (KafkaStreams again = instance("two", "acceptable.recovery.lag=10000")) {
                Lab.until("given back", () -> tasks(again).equals(had));
                write();
                mustHaveCountedOnce();
            }
        }
        assertFalse(Files.exists(home.resolve("state-one/moving/moldau-snapshots")));
    }

    @Test
    void aHandoverGoesOnWhileItsCopiesMakeProgress() throws Exception {
        write();
        // At this rate the copies take about twice as long as the handover waits without progress.
        try (KafkaStreams one = instance("one", "moldau.snapshot.bytes.per.second=6000",
                "moldau.handover.timeout.ms=10000")) {
            mustHaveCountedOnce();
            try (KafkaStreams two = instance("two")) {
                Lab.untilRunning(two);

                one.close();

                Lab.until("handed over", () -> tasks(two).size() == 4);
                assertEquals(0, replayed.sum(), "the copy was given up, and the changelog read");
            }
        }
    }

    @Test
    void anInstanceThatRunsOutOfTimeLeavesTheGroup() throws Exception {
        write();
        try (KafkaStreams one = instance("one", "moldau.snapshot.bytes.per.second=100")) {
            mustHaveCountedOnce();
            try (KafkaStreams two = instance("two")) {
                Lab.untilRunning(two);

                one.close(Duration.ofSeconds(10));

                // The group would otherwise wait five minutes for it.
                Lab.until("taken over", () -> tasks(two).size() == 4);
                write();
                mustHaveCountedOnce();
            }
        }
    }

    @Test
    void aCopyGoesOnWhenItsSourceHasLeftTheGroup() throws Exception {
        write();
        // No progress is published within a second, so the handover ends long before the copies do.
        try (KafkaStreams one = instance("one", "moldau.snapshot.bytes.per.second=10000",
                "moldau.handover.timeout.ms=1500")) {
            mustHaveCountedOnce();
            try (KafkaStreams two = instance("two")) {
                Lab.until("copying", () -> receivedBytes() > 0);

                one.close();

                Lab.until("taken over", () -> tasks(two).size() == 4);
                assertTrue(replayed.sum() < KEYS * 0.7, "the two copies on their way were given up: " + replayed);
                write();
                mustHaveCountedOnce();
            }
        }
    }

    @Test
    void aCopyIsResumedWhenItsSourceIsBack() throws Exception {
        write();
        batchMs = 500;
        try (KafkaStreams one = instance("one", "moldau.snapshot.bytes.per.second=300")) {
            mustHaveCountedOnce();
            try (KafkaStreams two = instance("two", "restore.consumer.max.poll.records=1")) {
                Lab.until("copying", () -> receivedBytes() > 0);

                one.close(CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.REMAIN_IN_GROUP));
                Lab.until("replaying", () -> replayed.sum() > 1);
                assertTrue(receivedBytes() > 0, "what had come of the snapshots was deleted");

                try (KafkaStreams again = instance("one")) {
                    Lab.until("shared", () -> tasks(again).size() == 2 && tasks(two).size() == 2);
                    assertTrue(replayed.sum() < KEYS * 0.2, "the changelogs were read to their ends");
                    assertEquals(0, receivedBytes());
                    batchMs = 0;
                    write();
                    mustHaveCountedOnce();
                }
            }
        }
    }

    /// Of the snapshots that have not fully arrived at the second instance.
    private long receivedBytes() {
        return StateBenchmark.size(home.resolve("state-two/moving/moldau-snapshots").toFile());
    }

    /// At this rate a copy takes minutes, so that it cannot be over before it was seen.
    @Test
    void aCopyShowsHowFarItIs() throws Exception {
        write();
        try (KafkaStreams _ = instance("one", "moldau.snapshot.bytes.per.second=100")) {
            mustHaveCountedOnce();
            try (KafkaStreams _ = instance("two")) {
                String move = "(?s).*MOVES.*\n0_\\d +\\S+ +\\S+ +[\\d.]+ \\w+ of [\\d.]+ \\w+ +\\d+ (s|min)\n.*";
                Lab.until("shown", () -> describe().matches(move));
            }
        }
    }

    @Test
    void membersOfAStreamsGroupCopyStateToo() throws Exception {
        write();
        lab.admin().configs().alter(AdminConfigs.GROUP, "moving",
                List.of(new ConfigOp("streams.num.standby.replicas", ConfigOp.SET, "1")));
        try (KafkaStreams _ = instance("one", "group.protocol=streams")) {
            mustHaveCountedOnce();
            try (KafkaStreams two = instance("two", "group.protocol=streams")) {
                Lab.until("copied", () -> two.allLocalStorePartitionLags().getOrDefault("counts", Map.of()).values()
                        .stream().filter(each -> each.offsetLag() < 10).count() >= 2);
                assertEquals(0, replayed.sum(), "records were read instead of a snapshot");
            }
        }
    }

    @Test
    void stateOutlivesAllInstancesInAFolderWhileItsChangelogRemembersDeletions() throws Exception {
        Path shared = home.resolve("shared");
        String[] settings = {"moldau.snapshot.port=-1", "moldau.snapshot.dir=" + shared,
            "moldau.snapshot.interval.ms=100"};
        String said = assertThrows(ConfigException.class, () -> instance("none", settings)).getMessage();
        assertTrue(said.contains("the directory does not exist"), said);
        Files.createDirectories(shared);
        write();
        try (KafkaStreams one = instance("one", settings)) {
            mustHaveCountedOnce();
            Lab.until("archived", () -> isArchived(new SnapshotArchive(shared.resolve("moving"), -1)));
            leave(one);
        }
        write();
        try (KafkaStreams two = instance("two", settings)) {
            mustHaveCountedOnce();
            assertEquals(0, replayed.sum(), "records were read instead of a snapshot");
            leave(two);
        }
        lab.admin().configs().alter(AdminConfigs.TOPIC, CHANGELOG,
                List.of(new ConfigOp("delete.retention.ms", ConfigOp.SET, "1")));
        Lab.until("set",
                () -> lab.admin().configs().of(AdminConfigs.TOPIC, CHANGELOG, List.of("delete.retention.ms")).getFirst()
                .value().equals("1"));
        write();
        try (KafkaStreams _ = instance("three", settings)) {
            mustHaveCountedOnce();
            assertTrue(replayed.sum() >= KEYS, "a snapshot was taken that may have deleted keys");
        }
    }

    private static void leave(KafkaStreams streams) {
        streams.close(CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
    }

    /// Whether the latest snapshots have all of their changelogs, which end with the marker of a transaction.
    private boolean isArchived(SnapshotArchive archive) {
        var ends = lab.admin().offsets().at(IntStream.range(0, 4).mapToObj(each -> new TopicPartition(CHANGELOG, each))
                .toList(), AdminOffsets.LATEST);
        try {
            for (TopicPartition each : ends.keySet()) {
                List<ArchivedSnapshot> all = archive.of(new TaskId(0, each.partition()));
                if (all.isEmpty() || all.getFirst().offer().stores().getFirst().offset() < ends.get(each) - 2) {
                    return false;
                }
            }
            return true;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Test
    void stateOfAChangelogThatWasMadeAnewIsNeitherTakenNorKept() throws Exception {
        write();
        try (KafkaStreams one = instance("one", "processing.guarantee=at_least_once")) {
            mustHaveCountedOnce();
            // Results may be there before the changelog has all, and what is under way would go to the new one.
            Lab.until("committed", () -> lab.admin().groupOffsets().committed("moving").values().stream()
                    .mapToLong(each -> each.offset()).sum() == KEYS);
            lab.admin().topics().delete(CHANGELOG);
            lab.admin().topics().create(new TopicSpec(CHANGELOG, 4, (short) 1, Map.of()), false);
            // It grows longer than the one before, so that no offset gives it away.
            lab.write(CHANGELOG, IntStream.range(0, 2 * KEYS).mapToObj(key -> "k" + key + "=\0\0\0\0\0\0\0\7")
                    .toArray(String[]::new));
            try (KafkaStreams two = instance("two", "processing.guarantee=at_least_once")) {
                Lab.until("shared", () -> tasks(one).size() == 2 && tasks(two).size() == 2);
                assertTrue(replayed.sum() > KEYS * 0.8, "a snapshot of the former topic was taken");
            }
        }
        write();
        try (KafkaStreams _ = instance("one", "processing.guarantee=at_least_once")) {
            List<String> results = lab.read("out", 2 * KEYS).subList(KEYS, 2 * KEYS);
            assertEquals(Set.of("8"), results.stream().map(each -> each.split("=")[1]).collect(Collectors.toSet()));
        }
    }
}
