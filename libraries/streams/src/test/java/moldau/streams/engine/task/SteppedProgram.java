package moldau.streams.engine.task;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import moldau.client.TopicPartition;
import moldau.client.consumer.ConsumerRecord;
import moldau.streams.StreamsConfig;
import moldau.streams.engine.snapshot.ArchivedSnapshot;
import moldau.streams.engine.snapshot.SnapshotArchive;
import moldau.streams.engine.snapshot.SnapshotFolder;
import moldau.streams.engine.snapshot.SnapshotSource;
import moldau.streams.processor.TaskId;

/// The process of [KilledAtEachStepTest]: it restores a task, commits, puts snapshots into a directory, and installs
/// one for a second instance. Below its root it notes each commit of the changelog, as a broker would remember it.
final class SteppedProgram {
    static final TaskId TASK = new TaskId(0, 0);
    static final String FIRST = "first";
    static final String SECOND = "second";
    static final String ARCHIVE = "archive";
    /// Begins the name of a directory that goes on with the length of the changelog and the time of its last record.
    static final String COMMITTED = "committed-";

    /// So many records at once are restored by way of a table file.
    private static final int MANY = 2_100;

    private final Path root;
    private final Random random = new Random(1);
    private long nowMs = 1_000_000;

    private SteppedProgram(Path root) {
        this.root = root;
    }

    /// @param args the root, a directory for what is not watched, and the file that gets the changelog
    public static void main(String[] args) throws IOException {
        write(new SteppedProgram(Path.of(args[0])).run(Path.of(args[1])), Path.of(args[2]));
    }

    static Bench bench(Path state) {
        return new Bench(state.toFile()).with(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);
    }

    private List<ConsumerRecord<byte[], byte[]>> run(Path elsewhere) throws IOException {
        Bench bench = bench(root.resolve(FIRST));
        bench.logged.addAll(formerChangelog(elsewhere));
        noteCommit(bench);
        StreamTask task = bench.task(AnyChanges.topology(true));
        restore(task, bench.logged);
        task.checkpoint();
        task.activate(0);
        SnapshotArchive archive = new SnapshotArchive(root.resolve(ARCHIVE), -1);
        for (int round = 0; round < 3; round++) {
            commit(bench, task);
            commit(bench, task);
            List<SnapshotSource.OpenStore> stores = task.changelogs().stream().map(each -> new SnapshotSource.OpenStore(
                    each.store(), task.files().get(each.store()), each.changelog(), "id", 0)).toList();
            archive.add(TASK, stores, new SnapshotFolder(root.resolve(FIRST)), nowMs);
            // The second snapshot takes the place of stores that are there.
            if (round > 0) install(archive, archive.of(TASK).getFirst(), root.resolve(SECOND));
        }
        task.close(true);
        return bench.logged;
    }

    private List<ConsumerRecord<byte[], byte[]>> formerChangelog(Path elsewhere) {
        Bench bench = bench(elsewhere);
        StreamTask task = bench.task(AnyChanges.topology(false));
        task.activate(0);
        for (int i = 0; i < 4 * MANY + 2; i++) {
            byte[] value = random.nextInt(9) == 0 ? null : ("v" + i).getBytes(UTF_8);
            bench.send("app-keys-changelog", 0, ("many" + random.nextInt(8 * MANY)).getBytes(UTF_8), value, 0, null);
        }
        process(bench, task);
        task.close(false);
        return bench.logged;
    }

    private void process(Bench bench, StreamTask task) {
        for (int i = 0; i < 12; i++) {
            nowMs += random.nextInt(6_000);
            bench.add(task, "a", "" + random.nextLong(), nowMs);
            task.process(0);
        }
    }

    private void commit(Bench bench, StreamTask task) throws IOException {
        process(bench, task);
        task.prepareCommit();
        noteCommit(bench);
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (var each : bench.logged) offsets.put(new TopicPartition(each.topic(), 0), each.offset());
        task.logged(offsets);
        task.committed();
    }

    private void noteCommit(Bench bench) throws IOException {
        Files.createDirectory(root.resolve(COMMITTED + bench.logged.size() + "-" + nowMs));
    }

    static void install(SnapshotArchive archive, ArchivedSnapshot snapshot, Path state) throws IOException {
        SnapshotFolder folder = new SnapshotFolder(state);
        archive.take(TASK, snapshot, folder.incoming(TASK), _ -> { });
        folder.verifyIncoming(TASK, snapshot.offer());
        folder.sync(TASK, folder.install(TASK, snapshot.offer()));
    }

    /// Puts back what the stores lack. Two large batches and a small one in turn make a table file each time.
    static void restore(StreamTask task, List<ConsumerRecord<byte[], byte[]>> changelog) {
        for (StreamTask.ChangelogState state : task.changelogs()) {
            List<ConsumerRecord<byte[], byte[]>> tail = changelog.stream().filter(
                    each -> each.topic().equals(state.changelog().topic()) && each.offset() > state.lastOffset())
                    .toList();
            for (int from = 0, batch = 0; from < tail.size(); batch++) {
                int to = Math.min(tail.size(), from + (batch % 3 == 2 ? 1 : MANY));
                task.restore(state.store(), tail.subList(from, to));
                from = to;
            }
        }
    }

    private static void write(List<ConsumerRecord<byte[], byte[]>> changelog, Path file) throws IOException {
        HexFormat hex = HexFormat.of();
        Files.write(file, changelog.stream().map(each -> each.topic() + " " + each.timestamp() + " "
                + hex.formatHex(each.key()) + (each.value() == null ? "" : " " + hex.formatHex(each.value())))
                .toList());
    }

    static List<ConsumerRecord<byte[], byte[]>> read(Path file) throws IOException {
        List<ConsumerRecord<byte[], byte[]>> changelog = new ArrayList<>();
        for (String line : Files.readAllLines(file)) {
            String[] words = line.split(" ", -1);
            changelog.add(Bench.record(words[0], changelog.size(), HexFormat.of().parseHex(words[2]),
                    words.length == 3 ? null : HexFormat.of().parseHex(words[3]), Long.parseLong(words[1])));
        }
        return changelog;
    }
}
