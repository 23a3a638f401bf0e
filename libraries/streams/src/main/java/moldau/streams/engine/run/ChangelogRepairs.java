package moldau.streams.engine.run;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.client.TopicPartition;
import moldau.streams.engine.clients.PolledRecords;
import moldau.streams.engine.clients.TaskConsumer;
import moldau.streams.engine.store.StoreRewrite;
import moldau.streams.engine.task.StreamTask.ChangelogState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes the truncated changelogs of a thread's running tasks complete again, one after the other. The store is the
/// only complete copy. Its entries are logged again, and then the changelog is read for keys whose tombstones it has
/// lost. The tasks keep processing meanwhile.
final class ChangelogRepairs {
    private static final Logger LOG = LoggerFactory.getLogger(ChangelogRepairs.class);
    /// The thread has to poll and commit between the steps.
    private static final long STEP_MS = 50;
    /// A repair waits for the next commit while its task has this many changes on the heap.
    private static final long WAITING_BYTES_MAX = 16 << 20;

    private final Application application;
    private final Map<TopicPartition, Repair> repairs = new LinkedHashMap<>();

    private static final class Repair {
        final HeldTask held;
        final ChangelogState log;
        final StoreRewrite rewrite;
        boolean hasEntriesLeft = true;
        /// Null until the entries have been logged.
        TaskConsumer reader;
        /// Where the changelog ended when the reader began; -1 before that.
        long end = -1;

        Repair(HeldTask held, ChangelogState log, StoreRewrite rewrite) {
            this.held = held;
            this.log = log;
            this.rewrite = rewrite;
        }
    }

    ChangelogRepairs(Application application) {
        this.application = application;
    }

    /// Begins the repair of a running task's changelog, also if one is under way, whose records may be lost too.
    void begin(HeldTask held, ChangelogState log) {
        end(log.changelog());
        StoreRewrite rewrite = StoreRewrite.of(held.task.stateStores().get(log.store()));
        if (rewrite == null) {
            LOG.error("{} was truncated, and the entries of the custom store {} cannot be listed to write them again. A"
                    + " store that is restored from that changelog will lack changes", log.changelog(), log.store());
            return;
        }
        LOG.warn("{} was truncated, and has lost records that this instance wrote. Store {} is written to it again",
                log.changelog(), log.store());
        repairs.put(log.changelog(), new Repair(held, log, rewrite));
    }

    void step() {
        if (repairs.isEmpty()) return;
        Repair repair = repairs.values().iterator().next();
        repair.held.task.progressed();
        long untilMs = application.world().clock().nowMs() + STEP_MS;
        while (application.world().clock().nowMs() < untilMs
                && repair.held.task.uncommittedBytes() < WAITING_BYTES_MAX) {
            if (repair.hasEntriesLeft) {
                repair.hasEntriesLeft = repair.rewrite.logNext();
            } else if (!logLostTombstones(repair)) {
                LOG.info("Store {} has been written to {} again", repair.log.store(), repair.log.changelog());
                end(repair.log.changelog());
                return;
            }
        }
    }

    /// Polls the changelog once.
    ///
    /// @return whether more of it is to be read
    private boolean logLostTombstones(Repair repair) {
        TopicPartition changelog = repair.log.changelog();
        if (repair.reader == null) {
            repair.reader = application.clients().tailConsumer(Thread.currentThread().getName() + "-repair");
            repair.reader.assign(List.of(changelog));
            repair.reader.seekToBeginning(changelog);
        }
        if (repair.end < 0) repair.end = repair.reader.endOffsets(List.of(changelog)).get(changelog);
        for (PolledRecords came : repair.reader.poll(Duration.ofMillis(STEP_MS))) {
            for (var each : came.records()) repair.held.task.logIfDeleted(repair.log.store(), repair.rewrite, each);
        }
        // While the lag is unknown, position() could block on an offset lookup.
        long lag = repair.reader.lag(changelog);
        return lag < 0 || lag > 0 && repair.reader.position(changelog) < repair.end;
    }

    /// Gives up the repairs of a task that stops running. Its stores must still be open.
    void cancel(HeldTask held) {
        for (Repair each : List.copyOf(repairs.values())) {
            if (each.held != held) continue;
            LOG.error("Task {} stops before store {} has been written to {} again, so that changelog lacks changes",
                    held.id, each.log.store(), each.log.changelog());
            end(each.log.changelog());
        }
    }

    private void end(TopicPartition changelog) {
        Repair repair = repairs.remove(changelog);
        if (repair == null) return;
        try (var _ = repair.reader) {
            repair.rewrite.close();
        }
    }
}
