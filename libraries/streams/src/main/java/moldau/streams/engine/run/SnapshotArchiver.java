package moldau.streams.engine.run;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import moldau.streams.engine.config.StreamsSettings;
import moldau.streams.engine.snapshot.ArchivedSnapshot;
import moldau.streams.engine.snapshot.SnapshotArchive;
import moldau.streams.processor.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Periodically writes snapshots of this instance's running tasks to `moldau.snapshot.dir`, until it is interrupted.
final class SnapshotArchiver implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotArchiver.class);
    private static final long CHECK_INTERVAL_MS = 1_000;

    private final Application application;
    private final SnapshotExchange exchange;
    private final Supplier<List<OpenTask>> open;
    private final long intervalMs;
    /// When each task's last snapshot was taken or has failed.
    private final Map<TaskId, Long> lastAtMs = new HashMap<>();

    SnapshotArchiver(Application application, SnapshotExchange exchange, Supplier<List<OpenTask>> open) {
        this.application = application;
        this.exchange = exchange;
        this.open = open;
        this.intervalMs = application.settings().get(StreamsSettings.MOLDAU_SNAPSHOT_INTERVAL_MS);
    }

    @Override
    public void run() {
        try {
            while (true) {
                Thread.sleep(Math.min(intervalMs, CHECK_INTERVAL_MS));
                Set<TaskId> running = open.get().stream().filter(each -> each.isRunning() && !each.files().isEmpty())
                        .map(OpenTask::id).collect(Collectors.toSet());
                lastAtMs.keySet().retainAll(running);
                exchange.archive().retain(running);
                for (TaskId each : running) if (!Thread.currentThread().isInterrupted()) addIfDue(each);
            }
        } catch (InterruptedException _) {
            LOG.debug("No more snapshots are written to {}, because the instance is shutting down", exchange.archive());
        }
    }

    private void addIfDue(TaskId task) {
        SnapshotArchive archive = exchange.archive();
        long nowMs = application.world().clock().wallMs();
        try {
            if (!lastAtMs.containsKey(task)) {
                // Count from the newest archived snapshot, so that frequently restarted instances still write
                // snapshots.
                List<ArchivedSnapshot> there = archive.of(task);
                lastAtMs.put(task, there.isEmpty() ? 0 : Math.min(nowMs, there.getFirst().wallMs()));
            }
            if (lastAtMs.get(task) > 0 && nowMs - lastAtMs.get(task) < intervalMs) return;
            // A disconnected former owner must not write: its stale snapshots would look current and evict the new
            // owner's.
            if (exchange.mayHaveLost(task)) return;
            if (archive.add(task, exchange.stores(task), exchange.folder(), nowMs)) {
                LOG.debug("Task {} wrote a snapshot to {}", task, archive);
            }
        } catch (IOException | RuntimeException failure) {
            if (Thread.currentThread().isInterrupted()) return;
            LOG.warn("Task {} could not write a snapshot to {}, and will try again in {} ms: {}", task, archive,
                    intervalMs, failure.toString());
        }
        lastAtMs.put(task, nowMs);
    }
}
