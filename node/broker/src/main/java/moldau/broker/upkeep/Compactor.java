package moldau.broker.upkeep;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import moldau.base.Containment;
import moldau.base.Guard;
import moldau.base.LogDir;
import moldau.base.Saturating;
import moldau.base.Task;
import moldau.base.Work;
import moldau.base.fault.DiskFault;
import moldau.base.fault.Malformed;
import moldau.broker.metrics.CleanerFigures;
import moldau.broker.partition.GuardedJob;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.storage.AssignedPartitions;
import moldau.log.Cleaning;
import moldau.log.Log;
import moldau.log.LogRead;
import moldau.log.Logs;
import moldau.log.Removal;
import moldau.log.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compacts the logs that one shard has in one log directory, one at a time, on `Work`: group by group, and in smaller
/// pieces where `log.cleaner.io.max.bytes.per.second` asks for pauses.
///
/// How far each is clean ([Log#cleanEnd]) is noted in `cleaner-offset-checkpoint`; an older value there
/// costs only work. A log whose records cannot be read is not compacted again until it is repaired. One whose keys do
/// not fit waits until the settings leave room for more.
final class Compactor {
    private static final Logger LOG = LoggerFactory.getLogger(Compactor.class);
    private static final long SECOND_NANOS = 1_000_000_000L;
    private static final int PIECES_PER_SECOND = 4;

    private final Shard shard;
    private final LogDir directory;
    private final CleanerSlots.Holder holder;
    private final AssignedPartitions assigned;
    private final CheckpointWriter checkpoints;
    private final CleanerSlots cleaners;
    private final CopyingFollowers followers;
    private final Supplier<CleanerSlots.Rules> rules;
    private final Set<Partition> unreadable = new HashSet<>();
    private final Set<Partition> flushing = new HashSet<>();
    /// Of the logs whose compaction has had a bug. Each waits by itself, so that the others are still compacted.
    private final Map<Partition, GuardedJob> failing = new HashMap<>();
    /// For what is of no one log. The next look tries again.
    private final Guard guard;
    /// Those of `unreadable` that lacked only room, with the number of keys that was too few.
    private final Map<Partition, Integer> cramped = new HashMap<>();
    /// The keys that the cleaning under way has room for.
    private int keysMax;
    /// The others of `unreadable`, with the number of repairs that their logs had had before the failed cleaning.
    private final Map<Partition, Integer> corrupt = new HashMap<>();
    private int repairsBefore;
    /// The segments that the cleaning under way has replaced, and that may still wait for `file.delete.delay.ms`.
    private final List<Removal> replaced = new ArrayList<>();
    private boolean underWay;
    /// The partition of the cleaning under way; null if there is none.
    private Partition current;
    /// The cleaning that has a job on `Work`; null if none has.
    private Cleaning working;
    /// Its steps at the last look, and since when it has made no further one.
    private long steps;
    private long steppedMs;
    private double dirtiestRatio;
    private long checkedMs;
    private long beganMs;
    private long tookMs;

    /// @param cleaners shared by all shards
    /// @param rules as of now
    Compactor(
            Shard shard, LogDir directory, AssignedPartitions assigned, CheckpointWriter checkpoints,
            CleanerSlots cleaners, Supplier<CleanerSlots.Rules> rules) {
        this.shard = shard;
        this.directory = directory;
        this.holder = new CleanerSlots.Holder(shard.loop(), directory);
        this.assigned = assigned;
        this.checkpoints = checkpoints;
        this.cleaners = cleaners;
        this.followers = new CopyingFollowers(shard);
        this.rules = rules;
        this.guard = bug -> shard.containment().report(Containment.Part.JOB, "compaction", bug);
        this.checkedMs = shard.clock().nowMs();
    }

    /// Begins with the dirtiest log, so that none waits for ever. On the shard's loop.
    void look() {
        CleanerSlots.Rules now = rules.get();
        cleaners.count(now.count());
        if (working != null) watchDisk();
        flushing.removeIf(Partition::isGone);
        unreadable.removeIf(each -> !isHere(each));
        cramped.entrySet().removeIf(each -> {
            boolean mayFit = each.getKey().isGone() || each.getValue() < now.limits().keysMax();
            if (mayFit) unreadable.remove(each.getKey());
            return mayFit;
        });
        corrupt.entrySet().removeIf(each -> {
            boolean isRepaired = each.getKey().isGone() || each.getValue() != each.getKey().log().health().repairs();
            if (isRepaired) unreadable.remove(each.getKey());
            return isRepaired;
        });
        if (underWay || dirtiest() == null) return;
        Guard ofTurn = bug -> {
            guard.failed(bug);
            end();
        };
        cleaners.enter(holder, ofTurn.task(this::begin));
        underWay = true;
    }

    private boolean isHere(Partition partition) {
        return !partition.isGone() && partition.directory().equals(directory);
    }

    private void watchDisk() {
        long nowMs = shard.clock().nowMs();
        if (working.steps() != steps) {
            noteSteps();
        } else if (cleaners.takeIfStalled(holder, steppedMs, nowMs, working::cancel)) {
            LOG.warn("The compaction of {} has waited {} ms for the disk of {}. It starts again when the disk responds,"
                    + " and other log directories are compacted meanwhile.", current, nowMs - steppedMs,
                    directory.path());
        }
    }

    private void noteSteps() {
        steps = working.steps();
        steppedMs = shard.clock().nowMs();
    }

    private void work(Cleaning cleaning, Work.Job job, Work.Done done) {
        working = cleaning;
        noteSteps();
        shard.work(directory).run(null, job, shard.loop(), failure -> {
            working = null;
            done.done(failure);
        });
    }

    /// It is our turn; there may be nothing to do any more.
    private void begin() {
        failing.keySet().removeIf(Partition::isGone);
        Partition dirtiest = dirtiest();
        Cleaning cleaning = null;
        beganMs = shard.clock().nowMs();
        Cleaning.Limits limits = rules.get().limits();
        keysMax = limits.keysMax();
        if (dirtiest != null) repairsBefore = dirtiest.log().health().repairs();
        try {
            if (dirtiest != null) cleaning = dirtiest.log().cleaning(limits, shard.wallMs());
        } catch (DiskFault fault) {
            // It would be the dirtiest log at every look, and no other would be compacted.
            shard.broken(dirtiest, fault);
            if (fault.kind() == DiskFault.Kind.ROTTEN) giveUp(dirtiest, fault.getMessage());
        } catch (RuntimeException | Error bug) {
            failed(dirtiest, bug);
        }
        if (cleaning == null) {
            end();
            return;
        }
        current = dirtiest;
        shard.compacting(dirtiest, true);
        goOn(dirtiest, dirtiest.log(), cleaning);
    }

    /// A cleaning writes beside the log, which its bug has therefore not touched.
    private void failed(Partition partition, Throwable bug) {
        failing.computeIfAbsent(partition, _ -> new GuardedJob(shard, "compaction of " + partition)).failed(bug);
    }

    private Guard guardOf(Partition partition, Cleaning cleaning) {
        return bug -> {
            failed(partition, bug);
            if (current == partition) abandon(cleaning);
        };
    }

    /// The cleaner is given back first, because a guard ends only a cleaning that is still current.
    private void end() {
        cleaners.leave(holder);
        if (current != null) shard.compacting(current, false);
        current = null;
        replaced.clear();
        underWay = false;
    }

    private void goOn(Partition partition, Log log, Cleaning cleaning) {
        CleanerSlots.Rules now = rules.get();
        long bytesMax = now.isThrottled() ? (long) now.bytesPerSecond() / PIECES_PER_SECOND + 1 : Long.MAX_VALUE;
        long began = shard.clock().nowNanos();
        cleaning.keepDeletionsFrom(followers.neededFrom(partition));
        run(partition, log, cleaning, () -> cleaning.run(bytesMax), () -> {
            if (cleaning.hasGroup()) swap(partition, cleaning, () -> pause(partition, log, cleaning, began));
            else pause(partition, log, cleaning, began);
        });
    }

    /// Runs a job of the cleaning on `Work`, and `then` unless the cleaning has to end.
    private void run(Partition partition, Log log, Cleaning cleaning, Work.Job job, Task then) {
        work(cleaning, job, guardOf(partition, cleaning).done(failure -> {
            if (failure != null && !(failure instanceof DiskFault || failure instanceof Malformed)) throw failure;
            boolean stands = stands(partition, log, cleaning);
            if (stands && failure == null) {
                then.run();
                return;
            }
            // A log that lacks a file would stay the dirtiest one, and no other would be compacted.
            if (stands) cleaning.reportMissing();
            boolean isOfDisk = failure instanceof DiskFault fault && fault.kind() == DiskFault.Kind.BROKEN;
            if (stands || isOfDisk && !partition.isGone() && partition.log() == log) report(partition, failure);
            abandon(cleaning);
        }));
    }

    /// A move to another directory would have to begin again after each group that loses a tombstone.
    private static boolean stands(Partition partition, Log log, Cleaning cleaning) {
        return partition.log() == log && !partition.isGone() && partition.move() == null && cleaning.isCurrent();
    }

    /// Waits until the rate allows the next piece. It looks again every second, because a rate that is so low that the
    /// pause would never end may be corrected.
    private void pause(Partition partition, Log log, Cleaning cleaning, long beganNanos) {
        if (cleaning.isOver()) {
            finish(partition, cleaning);
            return;
        }
        CleanerSlots.Rules now = rules.get();
        double seconds = now.isThrottled() ? cleaning.used() / now.bytesPerSecond() * cleaners.busy() : 0;
        long dueNanos = Saturating.plus(beganNanos, (long) (seconds * SECOND_NANOS));
        long wakeNanos = Math.min(dueNanos, shard.clock().nowNanos() + SECOND_NANOS);
        shard.loop().at(wakeNanos, guardOf(partition, cleaning).task(() -> {
            if (!stands(partition, log, cleaning)) abandon(cleaning);
            else if (wakeNanos < dueNanos) pause(partition, log, cleaning, beganNanos);
            else goOn(partition, log, cleaning);
        }));
    }

    private void abandon(Cleaning cleaning) {
        close(cleaning, () -> { });
    }

    private void close(Cleaning cleaning, Task then) {
        work(cleaning, cleaning::abandon, failure -> {
            end();
            shard.reportingBugs("compaction").done(failure);
            guard.run(then);
        });
    }

    /// @return null if none is worth it
    private Partition dirtiest() {
        Partition dirtiest = null;
        double most = 0;
        for (Partition each : shard.partitions()) {
            double ratio = dirtRatio(each);
            if (ratio <= most) continue;
            most = ratio;
            dirtiest = each;
        }
        dirtiestRatio = most;
        checkedMs = shard.clock().nowMs();
        return dirtiest;
    }

    /// On the shard's loop.
    CleanerFigures figures() {
        var stopped = new ArrayList<CleanerFigures.Uncleanable>();
        for (Partition each : unreadable) {
            if (!isHere(each)) continue;
            stopped.add(new CleanerFigures.Uncleanable(each.name().topic() + "-" + each.name().partition(),
                    each.directory().path(), each.log().sizeBytes()));
        }
        return new CleanerFigures(dirtiestRatio, tookMs, shard.clock().nowMs() - checkedMs, stopped);
    }

    private void giveUp(Partition partition, String why) {
        unreadable.add(partition);
        corrupt.put(partition, repairsBefore);
        if (partition.log().losses().needsReopening()) return;
        LOG.error("{} is not compacted again until it is repaired or this broker restarts, so it keeps growing: {}",
                partition, why);
    }

    private double dirtRatio(Partition of) {
        boolean may = isHere(of) && !shard.isCompacting(of) && of.move() == null && of.log().settings().compacts()
                && !unreadable.contains(of) && !(failing.get(of) instanceof GuardedJob job && job.isPaused());
        if (!may) return 0;
        try {
            LogRead read = of.log().dirtRead();
            if (read == null) return ratioOrFlush(of);
            survey(of, read);
        } catch (DiskFault fault) {
            shard.broken(of, fault);
        } catch (RuntimeException | Error bug) {
            failed(of, bug);
        }
        return 0;
    }

    /// A segment that was just closed is compacted only when its snapshot of producers is durable, and the journal is
    /// done with it. The next regular look may be far away, so the log is flushed now, and looked at again after that.
    private double ratioOrFlush(Partition of) {
        double ratio = of.log().dirtRatio(shard.wallMs());
        boolean awaitsFlush = of.log().awaitsSnapshot() || of.log().hasJournaledClosedSegment();
        if (ratio > 0 || !awaitsFlush || !flushing.add(of)) return ratio;
        of.sync();
        of.syncing().whenIdle(() -> shard.loop().insist(guard.task(() -> {
            flushing.remove(of);
            if (flushing.isEmpty()) look();
        })));
        return 0;
    }

    private void survey(Partition partition, LogRead read) {
        shard.logReads().runInBackground(partition, read, () -> {
            if (partition.log().dirtRead() instanceof LogRead next) survey(partition, next);
            else if (dirtRatio(partition) > 0) guard.run(this::look);
        });
    }

    /// How far the logs are clean.
    Map<TopicPartition, Long> cleanEnds() {
        Map<TopicPartition, Long> ends = new TreeMap<>();
        for (Partition each : shard.partitions()) {
            if (each.directory().equals(directory)) ends.put(each.name(), each.log().syncedCleanEnd());
        }
        return ends;
    }

    private void report(Partition partition, RuntimeException failure) {
        switch (failure) {
            case Malformed malformed -> giveUp(partition, malformed.getMessage());
            case DiskFault fault when fault.kind() == DiskFault.Kind.ROTTEN -> {
                giveUp(partition, fault.getMessage());
                shard.broken(partition, fault);
            }
            case DiskFault fault when isHarmless(fault) -> { }
            default -> shard.broken(partition, failure);
        }
    }

    private void finish(Partition partition, Cleaning cleaning) {
        tookMs = shard.clock().nowMs() - beganMs;
        // A batch of more keys than there is room for would be tried for ever.
        if (cleaning.isCramped()) {
            unreadable.add(partition);
            cramped.put(partition, keysMax);
            LOG.error("{} is not compacted, so it keeps growing: a batch has more than the {} keys that a cleaner has"
                    + " room for. Raise log.cleaner.dedupe.buffer.size or log.cleaner.io.buffer.load.factor, or lower"
                    + " log.cleaner.threads.", partition, keysMax);
        }
        close(cleaning, this::look);
    }

    private void swap(Partition partition, Cleaning cleaning, Task then) {
        Log log = partition.log();
        try {
            Removal removal = log.cleaned(cleaning);
            assigned.later(removal);
            replaced.add(removal);
        } catch (RuntimeException | Error failure) {
            shard.broken(partition, failure);
            abandon(cleaning);
            return;
        }
        // If the checkpoint came first, a power cut could bring old values back into the part that counts as clean. No
        // later cleaning would remove them, but it would remove their tombstones.
        run(partition, log, cleaning, () -> settle(cleaning), () -> {
            log.cleaningSynced(cleaning);
            checkpoints.note(directory, Logs.Checkpoint.CLEANER, shard.loop().index(), cleanEnds());
            then.run();
        });
    }

    /// Blocks. The event loop leaves `replaced` alone meanwhile.
    private void settle(Cleaning cleaning) {
        cleaning.syncRenames();
        if (!cleaning.isShortOfRoom()) return;
        replaced.forEach(Removal::run);
        replaced.clear();
    }

    /// A full disk, or a log that was renamed meanwhile, only leaves work for a later cleaning.
    private static boolean isHarmless(RuntimeException failure) {
        return failure instanceof DiskFault fault
                && (fault.kind() == DiskFault.Kind.FULL || fault.kind() == DiskFault.Kind.MISSING);
    }
}
