package moldau.streams.engine.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.base.os.FileTree;
import moldau.client.TopicPartition;
import moldau.client.consumer.ConsumerRecord;
import moldau.streams.StreamsConfig;
import moldau.streams.Topology;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.Stores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Random programs on the four kinds of stores on disk, killed at every step of a commit and of a restore. A kill is a
/// copy of the files as the system has them at that moment; one in the middle of a write has some of its bytes in each
/// database. Whoever goes on from there has what a new task makes of the whole changelog. More: `-Dstreams.kills=N`.
@Tag("libraries")
class KilledStoresTest {
    private static final int KILLS = Integer.getInteger("streams.kills", 12);
    private static final int KILLS_PER_PROGRAM = 6;

    @TempDir
    private Path home;

    private enum Step {
        PROCESSED,
        CACHES_FLUSHED,
        CHANGELOG_COMMITTED,
        STORES_WRITING,
        STORES_WRITTEN,
        /// No kill: another instance goes on from a snapshot.
        SNAPSHOT
    }

    @Test
    @Tag("long")
    void theStateIsTheFoldOfTheChangelog() throws IOException {
        for (int seed = 0; seed < KILLS / KILLS_PER_PROGRAM; seed++) {
            Program program = new Program(seed);
            for (int kill = 0; kill < KILLS_PER_PROGRAM; kill++) program.work(Step.values()[(seed + kill) % 6]);
            program.task.close(true);
            FileTree.delete(home.resolve("" + seed));
        }
    }

    private final class Program {
        private final int seed;
        private final Random random;
        private final boolean isExactlyOnce;
        private final boolean isCached;
        private final List<ConsumerRecord<byte[], byte[]>> changelog = new ArrayList<>();
        private int directories;
        private long nowMs = 1_000_000;
        private Path directory;
        private Bench bench;
        private StreamTask task;
        /// How much of the changelog is committed, and how much of that the stores have written.
        private int committed;
        private int written;

        Program(int seed) {
            this.seed = seed;
            random = new Random(seed * 7919L);
            isExactlyOnce = seed % 2 == 0;
            isCached = random.nextBoolean();
            open(fresh());
            task.activate(0);
        }

        private Path fresh() {
            return home.resolve("" + seed).resolve("" + directories++);
        }

        private void open(Path at) {
            directory = at;
            bench = new Bench(at.toFile());
            if (isExactlyOnce) bench.with(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);
            bench.logged.addAll(changelog);
            task = bench.task(AnyChanges.topology(isCached));
        }

        void work(Step last) throws IOException {
            for (int left = random.nextInt(3); left > 0; left--) commit(null);
            Path image = commit(last);
            // Without transactions, some of what was sent since has arrived.
            int arrived = isExactlyOnce ? committed : committed + random.nextInt(bench.logged.size() - committed + 1);
            changelog.clear();
            changelog.addAll(bench.logged.subList(0, arrived));
            committed = arrived;
            task.close(false);
            String what = "program " + seed + " after " + last;
            open(image);
            for (StreamTask.ChangelogState each : task.changelogs()) {
                assertTrue(tail(each).stream().allMatch(record -> record.offset() >= written),
                        what + " reads again what " + each.store() + " had committed");
            }
            if (random.nextBoolean()) killWhileRestoring();
            restore(task, Integer.MAX_VALUE);
            task.checkpoint();
            written = committed;
            StreamTask folded = new Bench(fresh().toFile()).task(AnyChanges.topology(false));
            restore(folded, Integer.MAX_VALUE);
            assertEquals(AnyChanges.content(folded, nowMs), AnyChanges.content(task, nowMs), what);
            folded.close(false);
            task.activate(0);
        }

        /// @return the files after a kill at that step; null if there is none
        private Path commit(Step last) throws IOException {
            for (int left = random.nextInt(12); left >= 0; left--) {
                nowMs += random.nextInt(random.nextInt(15) == 0 ? 150_000 : 5_000);
                bench.add(task, "a", "" + random.nextLong(), nowMs);
                assertTrue(task.process(0));
            }
            if (last == Step.PROCESSED) return copy();
            task.prepareCommit();
            if (last == Step.CACHES_FLUSHED) return copy();
            if (last == Step.SNAPSHOT) return snapshot();
            committed = bench.logged.size();
            if (last == Step.CHANGELOG_COMMITTED) return copy();
            Path before = last == Step.STORES_WRITING ? copy() : null;
            Map<TopicPartition, Long> offsets = new HashMap<>();
            for (var each : bench.logged) offsets.put(new TopicPartition(each.topic(), 0), each.offset());
            task.logged(offsets);
            task.committed();
            if (before != null) return torn(before);
            written = committed;
            return last == null ? null : copy();
        }

        private void killWhileRestoring() throws IOException {
            restore(task, 1 + random.nextInt(5));
            Path image = copy();
            task.close(false);
            open(image);
        }

        private List<ConsumerRecord<byte[], byte[]>> tail(StreamTask.ChangelogState state) {
            return changelog.stream().filter(each -> each.topic().equals(state.changelog().topic())
                    && each.offset() > state.lastOffset()).toList();
        }

        private void restore(StreamTask which, int most) {
            for (StreamTask.ChangelogState each : which.changelogs()) {
                which.restore(each.store(), tail(each).stream().limit(most).toList());
            }
        }

        /// A kill stops compaction too, so a copy counts only if no file has changed meanwhile.
        private Path copy() throws IOException {
            while (true) {
                Path to = fresh();
                try {
                    Map<Path, Long> before = sizes(directory);
                    for (Path each : before.keySet()) {
                        Files.createDirectories(to.resolve(each).getParent());
                        Files.copy(directory.resolve(each), to.resolve(each));
                    }
                    if (sizes(directory).equals(before)) return to;
                } catch (NoSuchFileException | UncheckedIOException _) {
                    FileTree.delete(to);
                }
            }
        }

        /// Adds to each log of an earlier copy none, some or all of what has been written to it since.
        private Path torn(Path before) throws IOException {
            for (Path each : sizes(before).keySet()) {
                if (!each.toString().endsWith(".log") || !Files.exists(directory.resolve(each))) continue;
                byte[] now = Files.readAllBytes(directory.resolve(each));
                int from = (int) Files.size(before.resolve(each));
                int to = random.nextBoolean() ? now.length : from + random.nextInt(now.length - from + 1);
                Files.write(before.resolve(each), Arrays.copyOfRange(now, from, to), StandardOpenOption.APPEND);
            }
            return before;
        }

        private Path snapshot() throws IOException {
            Path to = fresh();
            for (var each : task.files().values()) {
                Path store = to.resolve(directory.relativize(each.directory()));
                Files.createDirectories(store.getParent());
                each.snapshot(store);
            }
            return to;
        }
    }

    private static Map<Path, Long> sizes(Path tree) throws IOException {
        try (Stream<Path> all = Files.walk(tree)) {
            return all.filter(Files::isRegularFile)
                    .collect(Collectors.toMap(tree::relativize, each -> each.toFile().length()));
        }
    }

    @Test
    @SuppressWarnings("unchecked")
    void whatIsTooMuchToWaitIsWrittenAndTrustedOnlyAfterItsCommit() {
        for (boolean isCommitted : new boolean[] {false, true}) {
            Bench bench = new Bench(home.resolve("" + isCommitted).toFile())
                    .with(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2)
                    .with(StreamsConfig.STATESTORE_UNCOMMITTED_MAX_BYTES_CONFIG, 1);
            Topology topology = new Topology().addSource("in", "a").addProcessor("any", AnyChanges::new, "in")
                    .addStateStore(Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("keys"), null, null),
                            "any");
            StreamTask task = bench.task(topology);
            task.activate(0);
            var keys = (KeyValueStore<String, String>) task.stateStores().get("keys");
            String large = "x".repeat(1 << 20);
            for (int i = 0; i < 10; i++) keys.put("k" + i, large);
            assertTrue(task.uncommittedBytes() < 4 << 20, "bounded");
            if (isCommitted) task.logged(Map.of(new TopicPartition("app-keys-changelog", 0), 9L));
            assertEquals(isCommitted, task.hasOnlyCommitted());
            task.close(false);

            StreamTask again = bench.task(topology);
            assertEquals(isCommitted ? 9 : -1, again.changelogs().getFirst().lastOffset());
            assertEquals(isCommitted ? large : null,
                    ((KeyValueStore<String, String>) again.stateStores().get("keys")).get("k0"));
            again.close(false);
        }
    }
}
