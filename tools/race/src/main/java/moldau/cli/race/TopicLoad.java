package moldau.cli.race;

import java.io.Closeable;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import moldau.cli.race.generator.LoadGenerator;
import moldau.cli.race.generator.Traffic;

/// One kind of traffic on one cluster. Its topic is replaced when it is full, so that disk usage does not depend on the
/// run's length or the machine's speed. The replacement is not measured.
final class TopicLoad implements Closeable {
    static final long TOPIC_BYTES_MAX = 1_000_000_000;

    /// Moldau drops a slow follower from the ISR within seconds, and can take it back five seconds later.
    private static final int ISR_CHECK_MS = 2000;

    private final LoadedCluster cluster;
    private final Traffic traffic;
    private final boolean flushes;
    private String topic;
    private LoadGenerator generator;
    private long topicBytes;

    TopicLoad(LoadedCluster cluster, Traffic traffic, boolean flushes) {
        this.cluster = cluster;
        this.traffic = traffic;
        this.flushes = flushes;
    }

    /// @param bytesPerSecond or [LoadGenerator#HIGHEST_RATE]
    ClusterUsage run(double bytesPerSecond, long nanos) throws IOException, InterruptedException {
        ClusterUsage usage = ClusterUsage.nothing();
        while (usage.delivered().nanos() < nanos) {
            prepare();
            long endNanos = System.nanoTime() + nanos - usage.delivered().nanos();
            usage = usage.plus(runUntil(bytesPerSecond, () -> System.nanoTime() - endNanos >= 0));
        }
        return usage;
    }

    /// Creates the topic, or replaces it if it holds more than half of [#TOPIC_BYTES_MAX].
    void prepare() throws IOException, InterruptedException {
        if (topicBytes > TOPIC_BYTES_MAX / 2) deleteTopic();
        if (generator != null) return;
        topic = cluster.createTopic(traffic.partitions(), flushes);
        generator = new LoadGenerator(cluster.admin(), topic, traffic);
        // Write before measuring, because a partition's first writes create its files and wait for its followers to
        // start.
        long bytes = 4L * traffic.partitions() * traffic.recordsPerBatch() * 1024;
        topicBytes = generator.run(LoadGenerator.HIGHEST_RATE, bytes, () -> false).bytes();
    }

    /// Restarts the brokers while the topic holds records. The next run sends their first writes after the restart.
    void restartBrokers() throws IOException, InterruptedException {
        prepare();
        generator.close();
        generator = null;
        cluster.restart(topic);
        generator = new LoadGenerator(cluster.admin(), topic, traffic);
    }

    /// Runs the load on the topic from [#prepare] until `isOver`, or until the topic holds [#TOPIC_BYTES_MAX].
    ClusterUsage runUntil(double bytesPerSecond, BooleanSupplier isOver) throws IOException, InterruptedException {
        // The buffers of closed connections could otherwise force a full collection, and so a pause, within the run.
        System.gc();
        ClusterUsage usage = PeriodicCheck.around(() -> cluster.checkInSync(topic), ISR_CHECK_MS,
                () -> ClusterUsage.of(cluster.meters(),
                        () -> generator.run(bytesPerSecond, TOPIC_BYTES_MAX - topicBytes, isOver)));
        topicBytes += usage.delivered().bytes();
        return usage;
    }

    private void deleteTopic() throws IOException, InterruptedException {
        if (generator != null) generator.close();
        generator = null;
        topicBytes = 0;
        if (topic != null) cluster.deleteTopic(topic);
        topic = null;
    }

    @Override
    public void close() throws IOException {
        try {
            deleteTopic();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
