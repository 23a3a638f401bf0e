package moldau.broker.upkeep;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.LogDir;
import moldau.base.Loop;
import moldau.base.Task;
import moldau.base.Work;
import moldau.base.fault.DiskFault;
import moldau.broker.storage.DataDirectories;
import moldau.broker.storage.DataDirectory;
import moldau.broker.storage.LogOpener;
import moldau.log.Logs;
import moldau.log.TopicPartition;

/// Decides when the checkpoint files are written, which hold the offsets of all shards. On any thread.
///
/// The number of writes does not depend on the number of shards. A file has at most one write that waits, which takes
/// whatever has been noted by the time it begins. Each directory has one lane for its files, in its own queue.
public final class CheckpointWriter {
    private final Map<LogDir, Map<Logs.Checkpoint, Schedule>> schedules = new TreeMap<>();
    private final DataDirectories dirs;
    private final Work work;
    private final int shards;
    private final Loop answerOn;
    private final LogOpener.Failures failures;

    private record Waiter(Loop loop, Task written, Task failed) {}

    /// @param answerOn the loop on which `failures` is called
    public CheckpointWriter(DataDirectories dirs, Work work, int shards, Loop answerOn, LogOpener.Failures failures) {
        this.dirs = dirs;
        this.work = work;
        this.shards = shards;
        this.answerOn = answerOn;
        this.failures = failures;
        for (DataDirectory directory : dirs.found()) {
            var files = new EnumMap<Logs.Checkpoint, Schedule>(Logs.Checkpoint.class);
            for (Logs.Checkpoint kind : Logs.Checkpoint.values()) files.put(kind, new Schedule(directory, kind));
            schedules.put(directory.disk().dir(), files);
        }
    }

    /// The directories that can be written.
    List<LogDir> places() {
        return schedules.keySet().stream().filter(each -> !dirs.isOffline(each)).toList();
    }

    /// Takes offsets that should not wait for the clock.
    void note(LogDir directory, Logs.Checkpoint kind, int shard, Map<TopicPartition, Long> offsets) {
        schedule(directory, kind).noted(shard, offsets).queue();
    }

    /// Takes the offsets that each shard notes once in an interval. The file is written once for all of them.
    void notePeriodic(LogDir directory, Logs.Checkpoint kind, int shard, Map<TopicPartition, Long> offsets) {
        schedule(directory, kind).noted(shard, offsets).ticked(shard);
    }

    /// Runs `written` on `loop` when the start offsets that were noted for `directory` are durable. After a failure,
    /// also for want of room, `failed` runs instead.
    void whenStartsWritten(LogDir directory, Loop loop, Task written, Task failed) {
        schedule(directory, Logs.Checkpoint.LOG_START).await(new Waiter(loop, written, failed));
    }

    private Schedule schedule(LogDir directory, Logs.Checkpoint kind) {
        return schedules.get(directory).get(kind);
    }

    /// The writes of one file.
    private final class Schedule {
        private final DataDirectory directory;
        private final Logs.Checkpoint kind;
        /// The shards that have made their periodic note in this round.
        private final BitSet round = new BitSet();
        private final List<Waiter> waiters = new ArrayList<>();
        private boolean isQueued;

        Schedule(DataDirectory directory, Logs.Checkpoint kind) {
            this.directory = directory;
            this.kind = kind;
        }

        Schedule noted(int shard, Map<TopicPartition, Long> offsets) {
            directory.noted().note(kind, shard, offsets);
            return this;
        }

        /// A round also ends when a shard comes for the second time, so one that is stuck keeps no other from the file.
        synchronized void ticked(int shard) {
            boolean isRepeated = round.get(shard);
            round.set(shard);
            if (!isRepeated && round.cardinality() < shards) return;
            round.clear();
            queue();
        }

        synchronized void await(Waiter waiter) {
            waiters.add(waiter);
            queue();
        }

        synchronized void queue() {
            if (isQueued) return;
            work.of(directory.disk().dir()).run(directory.noted(), this::write, answerOn, failure -> {
                if (failure != null) failures.failed(directory, failure);
            });
            isQueued = true;
        }

        /// Whoever comes from now on needs the next write.
        private synchronized List<Waiter> begin() {
            isQueued = false;
            List<Waiter> served = List.copyOf(waiters);
            waiters.clear();
            return served;
        }

        private void write() {
            List<Waiter> served = begin();
            boolean hasFailed = true;
            try {
                directory.noted().write(kind);
                hasFailed = false;
            } catch (DiskFault fault) {
                // What is on disk is older and still true, so a full disk takes no directory offline.
                if (fault.kind() != DiskFault.Kind.FULL) throw fault;
            } finally {
                for (Waiter each : served) each.loop().insist(hasFailed ? each.failed() : each.written());
            }
        }
    }
}
