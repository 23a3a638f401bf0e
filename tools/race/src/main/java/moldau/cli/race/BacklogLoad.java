package moldau.cli.race;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import moldau.cli.race.generator.BacklogConsumer;
import moldau.cli.race.generator.Delivered;
import moldau.cli.race.generator.LoadGenerator;
import moldau.cli.race.generator.Traffic;

/// A consumer that drains a backlog from the disk, while producers and their own consumer go on in another topic. The
/// backlog is written once, and read as often as a run has time.
final class BacklogLoad implements Closeable {
    private final LoadedCluster cluster;
    private final long backlogBytes;
    private final TopicLoad live;
    private String topic;
    private Delivered backlog;

    BacklogLoad(LoadedCluster cluster, long backlogBytes) {
        this.cluster = cluster;
        this.backlogBytes = backlogBytes;
        live = new TopicLoad(cluster, Traffic.KILOBYTES, false);
    }

    ClusterRun run(double bytesPerSecond, long nanos) throws IOException, InterruptedException {
        if (backlog == null) write();
        ClusterUsage undisturbed = live.run(bytesPerSecond, nanos);
        ClusterUsage usage = ClusterUsage.nothing();
        long drainedBytes = 0;
        long drainNanos = 0;
        while (drainNanos < nanos) {
            live.prepare();
            evict();
            long readBefore = diskBytesRead();
            FutureTask<Long> drain = new FutureTask<>(this::drain);
            Thread consumer = Thread.ofPlatform().daemon().name("drain the backlog").start(drain);
            try {
                usage = usage.plus(live.runUntil(bytesPerSecond, drain::isDone));
                // The producers' topic can fill up before a large backlog is drained, and is then replaced.
                while (!drain.isDone()) {
                    live.prepare();
                    usage = usage.plus(live.runUntil(bytesPerSecond, drain::isDone));
                }
                drainNanos += drain.get();
            } catch (ExecutionException e) {
                throw new IOException("the backlog's consumer failed: " + e.getCause().getMessage(), e);
            } finally {
                consumer.interrupt();
                consumer.join();
            }
            drainedBytes += backlog.bytes();
            checkDiskWasRead(diskBytesRead() - readBefore);
        }
        return ClusterRun.ofBacklog(usage, undisturbed, drainedBytes, drainNanos);
    }

    private void write() throws IOException, InterruptedException {
        topic = cluster.createTopic(Traffic.KILOBYTES.partitions(), false);
        try (var generator = new LoadGenerator(cluster.admin(), topic, Traffic.KILOBYTES)) {
            backlog = generator.run(LoadGenerator.HIGHEST_RATE, backlogBytes, () -> false);
        }
        // Eviction also flushes the backlog, whose writeback would otherwise disturb the baseline run.
        evict();
    }

    private void evict() throws IOException {
        for (Path each : cluster.dataFolders()) PageCacheEviction.evict(each, topic);
    }

    /// @return the nanoseconds that it took
    private long drain() throws IOException, InterruptedException {
        long beganNanos = System.nanoTime();
        BacklogConsumer.drain(cluster.admin(), topic, backlog.records());
        return System.nanoTime() - beganNanos;
    }

    private long diskBytesRead() throws IOException {
        long bytes = 0;
        for (ProcessMeter each : cluster.meters()) bytes += each.diskBytesRead();
        return bytes;
    }

    /// Fails unless the backlog came from disk. In-memory file systems and those with their own cache ignore eviction.
    private void checkDiskWasRead(long bytes) throws IOException {
        if (cluster.meters().isEmpty() || bytes >= backlog.bytes() * 0.9) return;
        throw new IOException(cluster.name() + " read only " + bytes / 1_000_000 + " MB of the backlog's "
                + backlog.bytes() / 1_000_000 + " MB from a disk; choose another file system with --out");
    }

    @Override
    public void close() throws IOException {
        try (live) {
            if (topic != null) cluster.deleteTopic(topic);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
