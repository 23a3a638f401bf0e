package moldau.cli.race;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import moldau.client.TopicPartition;
import moldau.client.common.serialization.ByteArrayDeserializer;
import moldau.client.common.serialization.ByteArraySerializer;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.consumer.KafkaConsumer;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.client.engine.admin.TopicSpec;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import moldau.wire.mirror.MirrorDefinition;

/// Copies a topic from Apache Kafka into Moldau, first by a mirror and then by MirrorMaker 2. The CPU of the target
/// broker counts on both sides, because a mirror runs inside it.
final class MirrorRace {
    static final String ID = "mirror";
    static final String JAR = "connect-mirror-";

    private static final String SECTION = "Mirror";
    private static final String PEER = "MirrorMaker 2";
    private static final int PARTITIONS = 6;
    private static final int RECORD_BYTES = 1_000;
    private static final int ROUND_RECORDS = 150_000;
    private static final int PACED_PER_SECOND = 20_000;
    private static final int PACED_SECONDS = 10;
    private static final long PATIENCE_NANOS = 300_000_000_000L;

    private final RaceFolder folder;
    private final Race.Size size;
    private final RacedNode source;
    private final RacedNode target;
    private final byte[] value = new byte[RECORD_BYTES];

    private record Figures(List<Double> secondsPerGigabyte, double lagMs) {}

    MirrorRace(RaceFolder folder, Race.Size size, RacedNode source, RacedNode target) {
        this.folder = folder;
        this.size = size;
        this.source = source;
        this.target = target;
        new Random(1).nextBytes(value);
    }

    List<RaceLine> run(PeerJars peers) throws IOException, InterruptedException {
        try (ClusterAdmin from = admin(source); ClusterAdmin to = admin(target)) {
            for (String each : List.of("by-mirror", "by-maker")) {
                from.topics().create(new TopicSpec(each, PARTITIONS, (short) 1, Map.of()), false);
            }
            to.configs().alter(AdminConfigs.BROKER, "", List.of(set(MirrorDefinition.SOURCE, source.address(false)),
                    set(MirrorDefinition.TOPICS, "by-mirror"), set(MirrorDefinition.STATE, "1 running")));
            Figures ours = measure("by-mirror", to, List.of(target.meter()));
            to.configs().alter(AdminConfigs.BROKER, "", List.of(set(MirrorDefinition.STATE, "2 paused")));
            Process maker = startMaker(peers);
            try {
                Figures theirs = measure("by-maker", to, List.of(target.meter(), new ProcessMeter(maker.pid())));
                return List.of(new RaceLine(SECTION, PEER, "copy 1 KB records in batches of 16 KB", "s of CPU per GB",
                                ours.secondsPerGigabyte(), theirs.secondsPerGigabyte(), ""),
                        new RaceLine(SECTION, PEER, "from the source's producer to a consumer, at 20 MB/s",
                                Benchmark.Unit.P99.text, List.of(ours.lagMs()), List.of(theirs.lagMs()), ""));
            } finally {
                RaceFolder.kill(maker);
            }
        }
    }

    private static ClusterAdmin admin(RacedNode node) {
        return ClusterAdmin.open(Map.of("bootstrap.servers", node.address(false)));
    }

    private static ConfigOp set(String field, String text) {
        return new ConfigOp(MirrorDefinition.key("race", field), ConfigOp.SET, text);
    }

    private Process startMaker(PeerJars peers) throws IOException {
        Path settings = Files.writeString(folder.folder("maker").resolve("maker.properties"), """
                clusters=a,b
                a.bootstrap.servers=%s
                b.bootstrap.servers=%s
                a->b.enabled=true
                a->b.topics=by-maker
                b->a.emit.heartbeats.enabled=false
                replication.policy.class=org.apache.kafka.connect.mirror.IdentityReplicationPolicy
                replication.factor=1
                checkpoints.topic.replication.factor=1
                heartbeats.topic.replication.factor=1
                offset-syncs.topic.replication.factor=1
                offset.storage.replication.factor=1
                status.storage.replication.factor=1
                config.storage.replication.factor=1
                """.formatted(source.address(false), target.address(false)));
        return folder.startLogged("mirror-maker", new ProcessBuilder(RaceFolder.tool("java"), "-Xmx1G",
                LoadProcess.STEADY_COMPILERS, "-cp", peers.classPath(), "org.apache.kafka.connect.mirror.MirrorMaker",
                settings.toString()));
    }

    private Figures measure(String topic, ClusterAdmin to, List<ProcessMeter> meters)
            throws IOException, InterruptedException {
        int count = (int) (ROUND_RECORDS * size.scale());
        long bytes = (long) count * RECORD_BYTES;
        var figures = new ArrayList<Double>();
        try (var producer = new KafkaProducer<>(Map.of("bootstrap.servers", source.address(false)),
                new ByteArraySerializer(), new ByteArraySerializer())) {
            long sent = 0;
            for (int round = -size.warmUps(); round < size.rounds(); round++) {
                try (var _ = FullPageCache.before(folder.folder("cache").resolve("sparse"), 2 * bytes,
                        () -> source.meter().writtenBytes() + target.meter().writtenBytes())) {
                    long before = ProcessMeter.cpuNanos(meters);
                    for (int i = 0; i < count; i++) producer.send(new ProducerRecord<>(topic, value));
                    producer.flush();
                    sent += count;
                    awaitCopied(to, topic, sent);
                    // Nanoseconds for each byte are seconds for each gigabyte.
                    if (round >= 0) figures.add((ProcessMeter.cpuNanos(meters) - before) / (double) bytes);
                }
            }
            // Flush now, because a kernel writeback of the earlier rounds could stall both brokers while latency is
            // measured.
            source.flush();
            target.flush();
            return new Figures(figures, lagMs(producer, topic));
        }
    }

    private static void awaitCopied(ClusterAdmin to, String topic, long count) throws IOException,
            InterruptedException {
        for (long began = System.nanoTime(); System.nanoTime() - began < PATIENCE_NANOS; Thread.sleep(200)) {
            if (to.topics().find(topic) == null) continue;
            Collection<Long> ends = to.offsets().at(to.topics().partitions(topic), AdminOffsets.LATEST).values();
            if (ends.stream().mapToLong(each -> each).sum() >= count) return;
        }
        throw new IOException("the topic " + topic + " was not copied in time");
    }

    /// Returns the 99th percentile of the records' ages when a consumer of the target gets them.
    private double lagMs(KafkaProducer<byte[], byte[]> producer, String topic) throws IOException {
        var ages = new long[PACED_PER_SECOND * PACED_SECONDS];
        try (var consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", target.address(false),
                "max.poll.records", PACED_PER_SECOND), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            List<TopicPartition> all = IntStream.range(0, PARTITIONS).mapToObj(i -> new TopicPartition(topic, i))
                    .toList();
            consumer.assign(all);
            all.forEach(consumer::position);
            long began = System.nanoTime();
            for (int sent = 0, got = 0; got < ages.length; ) {
                long nanos = System.nanoTime() - began;
                if (nanos > PATIENCE_NANOS) throw new IOException("the topic " + topic + " was not copied in time");
                for (; sent < Math.min(ages.length, nanos / 1e9 * PACED_PER_SECOND); sent++) {
                    producer.send(new ProducerRecord<>(topic, value));
                }
                for (ConsumerRecord<byte[], byte[]> each : consumer.poll(Duration.ofMillis(2))) {
                    if (got < ages.length) ages[got++] = System.currentTimeMillis() - each.timestamp();
                }
            }
        }
        Arrays.sort(ages);
        return ages[ages.length / 100 * 99];
    }
}
