package moldau.broker.partition;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import moldau.base.LogDir;
import moldau.base.TurnEndTask;
import moldau.log.journal.Journal;

/// Starts the flushes that the partitions of one event loop have asked for during a turn.
///
/// The entries for a journal go to it together. Other short flushes of one log directory form groups, whose partitions
/// all learn their results in the same turn. A follower then reports them in one fetch, and a leader answers a consumer
/// once. If each flush reported back by itself, each would cause a round of requests, which costs more CPU than the
/// fsync.
final class FlushScheduler {
    /// A group takes as many worker threads as a directory has, because a disk serves concurrent flushes together.
    private static final int JOBS_PER_GROUP = 8;
    /// Every partition waits for its whole group, which therefore takes no longer than four flushes in a row.
    static final int GROUP_SIZE_MAX = 4 * JOBS_PER_GROUP;

    private final Shard shard;
    private final TurnEndTask start = new TurnEndTask(this::startAll);
    private List<Syncing> scheduled = new ArrayList<>();

    FlushScheduler(Shard shard) {
        this.shard = shard;
    }

    void schedule(Syncing partition) {
        start.schedule(shard.loop());
        scheduled.add(partition);
    }

    private void startAll() {
        List<Syncing> due = scheduled;
        scheduled = new ArrayList<>();
        var entries = new TreeMap<LogDir, List<Journal.Waiting>>();
        var byDirectory = new TreeMap<LogDir, List<PartitionFlush>>();
        for (Syncing each : due) {
            PartitionFlush flush = each.beginScheduled();
            if (flush == null) continue;
            if (flush.isJournaled()) {
                entries.computeIfAbsent(flush.directory(), _ -> new ArrayList<>()).add(flush.forJournal());
            } else if (flush.isShort()) {
                byDirectory.computeIfAbsent(flush.directory(), _ -> new ArrayList<>()).add(flush);
            } else {
                flush.startAlone();
            }
        }
        entries.forEach((directory, of) -> shard.journal(directory).write(of));
        for (List<PartitionFlush> flushes : byDirectory.values()) {
            for (int from = 0; from < flushes.size(); from += GROUP_SIZE_MAX) {
                new Group(flushes.subList(from, Math.min(flushes.size(), from + GROUP_SIZE_MAX))).start();
            }
        }
    }

    private final class Group {
        private final List<PartitionFlush> flushes;
        private int runningJobs;

        Group(List<PartitionFlush> flushes) {
            this.flushes = flushes;
        }

        void start() {
            int size = flushes.size();
            int jobs = Math.min(size, JOBS_PER_GROUP);
            runningJobs = jobs;
            for (int job = 0; job < jobs; job++) {
                List<PartitionFlush> share = flushes.subList(job * size / jobs, (job + 1) * size / jobs);
                shard.work(share.getFirst().directory()).run(null, () -> share.forEach(PartitionFlush::run),
                        shard.loop(), failure -> jobEnded(share, failure));
            }
        }

        private void jobEnded(List<PartitionFlush> share, RuntimeException failure) {
            if (failure != null) share.forEach(each -> each.fail(failure));
            if (--runningJobs == 0) flushes.forEach(PartitionFlush::report);
        }
    }
}
