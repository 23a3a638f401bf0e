package moldau.streams.engine.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import moldau.base.os.FileTree;
import moldau.client.consumer.ConsumerRecord;
import moldau.streams.engine.snapshot.ArchivedSnapshot;
import moldau.streams.engine.snapshot.SnapshotArchive;
import moldau.streams.engine.snapshot.SnapshotFolder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// A process restores, commits and takes snapshots, and is killed before each of its calls that change a file,
/// RocksDB's own included. Whatever it leaves, no store is corrupt, and reading on gives the fold of the changelog. See
/// `kill-images.c` for the kills. It tries every 97th step; `-Dstreams.kill.stride=1` tries all.
@Tag("long")
@EnabledOnOs(value = OS.LINUX, disabledReason = "it preloads a library with LD_PRELOAD")
@Tag("libraries")
class KilledAtEachStepTest {
    private static final int STRIDE = Integer.getInteger("streams.kill.stride", 97);

    @TempDir
    private Path home;
    private List<ConsumerRecord<byte[], byte[]>> changelog;
    /// The content of the stores by the length of the changelog.
    private final Map<Integer, List<String>> folds = new HashMap<>();
    /// What has been checked. Most steps change only one of the directories.
    private final Set<List<Object>> checked = new HashSet<>();

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void theStateIsTheFoldOfTheChangelog() throws Exception {
        Path images = runProgram();
        changelog = SteppedProgram.read(home.resolve("changelog"));
        List<String> steps = Stream.of(images.toFile().list()).sorted().toList();
        assertTrue(steps.size() * STRIDE > 500, "the library has seen few steps: " + steps);
        for (String each : steps) {
            try {
                check(images.resolve(each));
            } catch (AssertionError | IOException | RuntimeException failure) {
                throw new AssertionError("after a kill before step " + each, failure);
            }
            FileTree.delete(images.resolve(each));
        }
        System.out.println(steps.size() + " kills were tried");
    }

    private Path runProgram() throws Exception {
        Path root = Files.createDirectory(home.resolve("root")).toRealPath();
        Path images = Files.createDirectory(home.resolve("images"));
        ProcessBuilder program = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-Xmx128m", "-ea",
                "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED", "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                SteppedProgram.class.getName(), root.toString(), home.resolve("elsewhere").toString(),
                home.resolve("changelog").toString());
        program.environment().putAll(Map.of("LD_PRELOAD", library().toString(), "KILL_ROOT", root.toString(),
                "KILL_IMAGES", images.toString(), "KILL_STRIDE", "" + STRIDE));
        mustSucceed(program);
        return images;
    }

    private Path library() throws Exception {
        assumeTrue(Stream.of(System.getenv("PATH").split(":")).anyMatch(each -> new File(each, "cc").canExecute()),
                "there is no C compiler");
        Path source = home.resolve("kill-images.c");
        try (InputStream in = getClass().getResourceAsStream("/kill-images.c")) {
            Files.copy(in, source);
        }
        Path library = home.resolve("kill-images.so");
        mustSucceed(new ProcessBuilder("cc", "-shared", "-fPIC", "-o", library.toString(), source.toString(), "-ldl"));
        return library;
    }

    private void mustSucceed(ProcessBuilder command) throws Exception {
        Path log = home.resolve("log");
        Process process = command.directory(home.toFile()).redirectErrorStream(true).redirectOutput(log.toFile())
                .start();
        try {
            assertTrue(process.waitFor(20, TimeUnit.MINUTES), "it hangs");
            assertEquals(0, process.exitValue(), Files.readString(log));
        } finally {
            process.destroyForcibly();
        }
    }

    private void check(Path image) throws IOException {
        String[] commit = Stream.of(image.toFile().list((_, name) -> name.startsWith(SteppedProgram.COMMITTED)))
                .map(each -> each.split("-")).max(Comparator.comparingLong(each -> Long.parseLong(each[2])))
                .orElse(new String[] {"", "0", "0"});
        int committed = Integer.parseInt(commit[1]);
        long nowMs = Long.parseLong(commit[2]);
        List<String> fold = folds.get(committed);
        if (fold == null) fold = contentAfterRestore(image.resolve("empty"), committed, nowMs);
        folds.put(committed, fold);
        SnapshotArchive archive = new SnapshotArchive(image.resolve(SteppedProgram.ARCHIVE), -1);
        List<ArchivedSnapshot> snapshots = archive.of(SteppedProgram.TASK);
        if (!snapshots.isEmpty()) {
            ArchivedSnapshot latest = snapshots.getFirst();
            Map<Path, Integer> its = files(image.resolve(SteppedProgram.ARCHIVE));
            its.keySet().removeIf(each -> !latest.hashes().contains(each.getFileName().toString()));
            if (checked.add(List.of(committed, latest, its))) {
                SteppedProgram.install(archive, latest, image.resolve("third"));
            }
        }
        for (String each : List.of(SteppedProgram.FIRST, SteppedProgram.SECOND, "third")) {
            Path state = image.resolve(each);
            if (!Files.exists(state)) continue;
            new SnapshotFolder(state).recover(List.of(SteppedProgram.TASK));
            if (checked.add(List.of(committed, files(state.resolve(SteppedProgram.TASK.toString()))))) {
                assertEquals(fold, contentAfterRestore(state, committed, nowMs), each);
            }
        }
    }

    /// All files with a hash of their content, and all directories.
    private static Map<Path, Integer> files(Path tree) throws IOException {
        Map<Path, Integer> files = new HashMap<>();
        if (!Files.exists(tree)) return files;
        try (Stream<Path> all = Files.walk(tree)) {
            for (Path each : all.toList()) {
                int hash = Files.isDirectory(each) ? 0 : Arrays.hashCode(Files.readAllBytes(each));
                files.put(tree.relativize(each), hash);
            }
        }
        return files;
    }

    private List<String> contentAfterRestore(Path state, int committed, long nowMs) throws IOException {
        StreamTask task = SteppedProgram.bench(state).task(AnyChanges.topology(false));
        try {
            for (StreamTask.ChangelogState each : task.changelogs()) assertTrue(each.lastOffset() < committed);
            SteppedProgram.restore(task, changelog.subList(0, committed));
            return AnyChanges.content(task, nowMs);
        } finally {
            task.close(false);
        }
    }
}
