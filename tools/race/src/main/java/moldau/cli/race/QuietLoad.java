package moldau.cli.race;

import java.io.Closeable;
import java.io.IOException;
import moldau.cli.race.generator.Traffic;

/// Single records at a low rate on three partitions, beside partitions that nobody writes or reads. Followers fetch
/// those too, so this shows whether a fetch costs more the more partitions a cluster has.
final class QuietLoad implements Closeable {
    static final int QUIET_PARTITIONS = 3000;
    static final int RECORDS_PER_SECOND = 100;

    private static final double BYTES_PER_SECOND = RECORDS_PER_SECOND * 1024;
    /// At the measured rate, the JIT compilers would take minutes to find the hot code.
    private static final int WARM_UP_SPEEDUP = 10;
    private static final int WARM_UP_RUNS = 2;

    private final LoadedCluster cluster;
    private final int quietPartitions;
    private final TopicLoad busy;
    private boolean isPrepared;
    private String quietTopic;

    QuietLoad(LoadedCluster cluster, int quietPartitions) {
        this.cluster = cluster;
        this.quietPartitions = quietPartitions;
        this.busy = new TopicLoad(cluster, Traffic.SINGLE_RECORDS, false);
    }

    ClusterRun run(long nanos) throws IOException, InterruptedException {
        if (!isPrepared) {
            if (quietPartitions > 0) quietTopic = cluster.createTopic(quietPartitions, false);
            ProcessMeter.awaitRest(cluster.meters());
            busy.run(WARM_UP_SPEEDUP * BYTES_PER_SECOND, WARM_UP_RUNS * nanos);
            isPrepared = true;
        }
        ClusterUsage usage = busy.run(BYTES_PER_SECOND, nanos);
        if (quietTopic != null) cluster.checkInSync(quietTopic);
        return ClusterRun.ofSingleRecords(usage);
    }

    @Override
    public void close() throws IOException {
        try (busy) {
            if (quietTopic != null) cluster.deleteTopic(quietTopic);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
