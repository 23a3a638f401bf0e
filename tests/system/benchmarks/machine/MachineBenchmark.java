import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import moldau.client.TopicPartition;
import moldau.client.common.serialization.ByteArrayDeserializer;
import moldau.client.consumer.KafkaConsumer;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.message.CreateTopicsRequest;

/// Checks that a node fits its machine. Run it on Linux from the root of a clone, with 6 GB free in `java.io.tmpdir`.
/// It prints a line for each run, and exits with status 1 if a run misses its goal.
///
/// ```text
/// load [MEGABYTES [LOOPS]]   1,000 producers, a catch-up of 2 GB, remote reads and compaction, all at once
/// pauses [PARTITIONS]        the collector's pauses with 50,000 partitions and 8 event loops
/// remote [MEGABYTES [PARTITIONS [SEGMENT_MEGABYTES]]]   one consumer of an object store with 50 ms of latency
/// ```
///
/// MEGABYTES and LOOPS are lists such as `256,1024`. The limit is given to the launcher and is not enforced, so the
/// peak of the resident memory shows whether the node would have stayed within a container of that size.
final class MachineBenchmark {
    private static final int PARTITIONS = 32;
    private static final int PRODUCERS = 1_000;
    private static final int SENDS = 6;
    private static final int BATCH_RECORDS = 256;
    private static final int RECORD_BYTES = 1_000;
    private static final int BATCHES_PER_GB = 4_000;
    private static final long EARLIEST_LOCAL = -4;

    private final Path directory = Files.createTempDirectory("moldau-machine");
    private final Path remote = Files.createDirectory(directory.resolve("remote"));
    private final int controllerPort = BenchNode.freePort();
    private final String[] inDirectory = {"remote.log.storage.system.enable=true", "rsm.config.storage.root=" + remote};

    private interface Run {
        boolean meetsGoal(MachineBenchmark benchmark) throws Exception;
    }

    private MachineBenchmark() throws IOException {}

    public static void main(String[] words) throws Exception {
        var runs = new ArrayList<Run>();
        switch (words.length == 0 ? "" : words[0]) {
            case "load" -> {
                for (int megabytes : numbers(words, 1, "256,1024,16384")) {
                    for (int loops : numbers(words, 2, "1,8,32")) runs.add(it -> it.load(megabytes, loops));
                }
            }
            case "pauses" -> runs.add(it -> it.pauses(numbers(words, 1, "50000")[0]));
            case "remote" -> {
                int partitions = numbers(words, 2, "1")[0];
                int segmentBytes = numbers(words, 3, "128")[0] << 20;
                for (int megabytes : numbers(words, 1, "16384")) {
                    runs.add(it -> it.remote(megabytes, partitions, segmentBytes));
                }
            }
            default -> throw new IllegalArgumentException("expected load, pauses or remote");
        }
        boolean isWell = true;
        for (Run each : runs) {
            var benchmark = new MachineBenchmark();
            try (var _ = (AutoCloseable) benchmark::deleteFiles) {
                isWell &= each.meetsGoal(benchmark);
            }
        }
        System.exit(isWell ? 0 : 1);
    }

    private static int[] numbers(String[] words, int at, String otherwise) {
        return Arrays.stream((at < words.length ? words[at] : otherwise).split(",")).mapToInt(Integer::parseInt)
                .toArray();
    }

    private boolean load(int megabytes, int loops) throws Exception {
        try (var leader = new BenchNode(directory, 1, controllerPort, 1024, 1);
                var node = new BenchNode(directory, 2, controllerPort, megabytes, loops)) {
            leader.start(inDirectory);
            node.start(inDirectory);
            try (ClusterAdmin admin = admin(leader)) {
                create(admin, "missed", PARTITIONS, List.of(1, 2));
                create(admin, "compacted", PARTITIONS, List.of(2), "cleanup.policy", "compact",
                        "segment.bytes", "1048576", "min.cleanable.dirty.ratio", "0.01");
                long remoteRecords = fillRemote(admin, node, 2, PARTITIONS, BATCHES_PER_GB / 4, 4 << 20);
                node.stop();
                fill(leader, "missed", PARTITIONS, 2 * BATCHES_PER_GB);
                long began = System.nanoTime();
                node.start(inDirectory);
                long produced = serve(node, remoteRecords);
                node.await("the catch-up", () -> admin.topics().find("missed").partitions().stream()
                        .allMatch(each -> each.isrNodes().size() == 2));
                node.await("compaction", () -> bytes(node.home, "/compacted-") < produced / 2);
                System.out.printf("%d MB, %d event loops: done in %.0f s, at most %d MB resident%n",
                        megabytes, loops, (System.nanoTime() - began) / 1e9, node.peakMegabytes());
                return node.peakMegabytes() <= megabytes;
            }
        }
    }

    /// Runs the producers and the reader of remote storage. Each producer repeats its keys, in four partitions.
    ///
    /// @return the bytes that were produced
    private static long serve(BenchNode node, long remoteRecords) throws Exception {
        var clients = new ArrayList<Future<?>>();
        var threads = Executors.newVirtualThreadPerTaskExecutor();
        long produced = 0;
        for (int i = 0; i < PRODUCERS; i++) {
            List<Integer> partitions = IntStream.range(i, i + 4).mapToObj(each -> each % PARTITIONS).toList();
            byte[] request = RawProducer.request("compacted", partitions, RawProducer.batch(i, 64, 250));
            produced += (long) SENDS * request.length;
            clients.add(threads.submit(() -> {
                try (var producer = new RawProducer(node.port)) {
                    for (int sent = 0; sent < SENDS; sent++) producer.send(request);
                }
                return null;
            }));
        }
        clients.add(threads.submit(() -> consume(node, PARTITIONS, remoteRecords)));
        node.await("the clients", () -> clients.stream().allMatch(Future::isDone));
        for (Future<?> each : clients) each.get();
        return produced;
    }

    private boolean pauses(int partitions) throws Exception {
        int perTopic = 500;
        try (var node = new BenchNode(directory, 1, controllerPort, 16_384, 8)) {
            node.start();
            List<String> topics = IntStream.range(0, partitions / perTopic).mapToObj(each -> "t" + each).toList();
            try (ClusterAdmin admin = admin(node); var producer = new RawProducer(node.port)) {
                for (String each : topics) create(admin, each, perTopic, List.of(1));
                List<Integer> all = IntStream.range(0, perTopic).boxed().toList();
                for (int round = 0; round < 10; round++) {
                    ByteBuffer batch = RawProducer.batch(round, 1, 100);
                    for (String each : topics) producer.send(RawProducer.request(each, all, batch));
                }
            }
            double[] pauses = node.pauses();
            double longest = pauses[pauses.length - 1];
            System.out.printf("%d partitions: %d pauses, median %.0f ms, longest %.0f ms, at most %d MB resident%n",
                    topics.size() * perTopic, pauses.length, pauses[pauses.length / 2], longest, node.peakMegabytes());
            return longest <= 50;
        }
    }

    /// The node first writes its segments to a directory, and then reads that directory as a slow bucket.
    private boolean remote(int megabytes, int partitions, int segmentBytes) throws Exception {
        try (var node = new BenchNode(directory, 1, controllerPort, megabytes, 8);
                var store = new SlowStore(remote, 50)) {
            node.start(inDirectory);
            long records;
            try (ClusterAdmin admin = admin(node)) {
                records = fillRemote(admin, node, 1, partitions, BATCHES_PER_GB, segmentBytes);
            }
            node.stop();
            node.start(store.nodeSettings());
            // The first pass loads the S3 client and warms up the JIT compilers. It is far larger than the cache.
            consume(node, partitions, records);
            store.sentBytes.set(0);
            long began = System.nanoTime();
            consume(node, partitions, records);
            double megabytesPerSecond = records * RECORD_BYTES * 1e3 / (System.nanoTime() - began);
            double downloaded = (double) store.sentBytes.get() / bytes(remote, "");
            System.out.printf("%d MB: %.0f MB/s, downloaded %.2f times the stored bytes, at most %d MB resident%n",
                    megabytes, megabytesPerSecond, downloaded, node.peakMegabytes());
            // A node with less than 1 GB has too small a cache for that speed.
            return (megabytesPerSecond >= 150 || megabytes < 1024) && downloaded <= 1.1
                    && node.peakMegabytes() <= megabytes;
        }
    }

    /// @return the number of records that are only in remote storage
    private static long fillRemote(ClusterAdmin admin, BenchNode node, int id, int partitions, int batches,
            int segmentBytes) throws Exception {
        create(admin, "remote", partitions, List.of(id), "remote.storage.enable", "true", "local.retention.ms", "1000",
                "segment.bytes", "" + segmentBytes);
        fill(node, "remote", partitions, batches);
        long records = (long) batches * BATCH_RECORDS;
        node.await("the records to leave the disk",
                () -> admin.offsets().at(admin.topics().partitions("remote"), EARLIEST_LOCAL)
                .values().stream().mapToLong(Long::longValue).sum() == records);
        return records;
    }

    private static void fill(BenchNode node, String topic, int partitions, int batches) throws Exception {
        ByteBuffer batch = RawProducer.batch(0, BATCH_RECORDS, RECORD_BYTES);
        List<byte[]> requests = IntStream.range(0, partitions)
                .mapToObj(each -> RawProducer.request(topic, List.of(each), batch)).toList();
        try (var producer = new RawProducer(node.port)) {
            for (int i = 0; i < batches; i++) producer.send(requests.get(i % partitions));
        }
    }

    /// Reads the topic `remote` with default settings.
    private static void consume(BenchNode node, int partitions, long records) {
        try (var consumer = new KafkaConsumer<>(Map.<String, Object>of("bootstrap.servers", node.address()),
                new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            var all = IntStream.range(0, partitions).mapToObj(each -> new TopicPartition("remote", each)).toList();
            consumer.assign(all);
            consumer.seekToBeginning(all);
            for (long read = 0; read < records; ) {
                int count = consumer.poll(Duration.ofMinutes(5)).count();
                if (count == 0) throw new IllegalStateException("no records came after " + read + " of " + records);
                read += count;
            }
        }
    }

    private static ClusterAdmin admin(BenchNode node) {
        return ClusterAdmin.open(Map.of("bootstrap.servers", node.address()));
    }

    /// @param configs keys and values in turn
    private static void create(ClusterAdmin admin, String topic, int partitions, List<Integer> replicas,
            String... configs) {
        admin.topics().create(CreateTopicsRequest.Topic.DEFAULT.withName(topic).withNumPartitions(-1)
                .withReplicationFactor((short) -1)
                .withAssignments(IntStream.range(0, partitions)
                        .mapToObj(each -> new CreateTopicsRequest.Assignment(each, replicas)).toList())
                .withConfigs(IntStream.range(0, configs.length / 2)
                        .mapToObj(i -> new CreateTopicsRequest.Config(configs[2 * i], configs[2 * i + 1])).toList()),
                false);
    }

    /// The size of the segments whose paths contain `part`.
    private static long bytes(Path directory, String part) throws IOException {
        try (var files = Files.walk(directory)) {
            return files.filter(each -> each.toString().contains(part) && each.toString().endsWith(".log"))
                    .mapToLong(each -> each.toFile().length()).sum();
        } catch (UncheckedIOException deletedMeanwhile) {
            return Long.MAX_VALUE;
        }
    }

    private void deleteFiles() throws IOException {
        try (var files = Files.walk(directory)) {
            for (Path each : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(each);
        }
    }
}
