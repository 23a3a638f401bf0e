package moldau.broker.storage;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.WorkLock;
import moldau.base.fault.DiskFault;
import moldau.log.Log;
import moldau.log.LogName;
import moldau.log.Logs;
import moldau.log.OpeningHints;
import moldau.log.TopicPartition;
import moldau.wire.Uuid;

/// One log directory in use by this process: locked, identified, and what was found in it.
///
/// @param id `directory.id` of its `meta.properties`
/// @param waiting logs that are there and that nobody has opened yet; shared by all loops
/// @param futures copies that an earlier life began and nobody has gone on with yet; shared as well
/// @param noted what its checkpoint files say
/// @param claiming keeps a log from being claimed while it is renamed
public record DataDirectory(
        Uuid id, Disk disk, Logs logs, Logs.Inventory inventory, Map<TopicPartition, Unopened> waiting,
        Map<TopicPartition, Path> futures, CheckpointNotes noted, WorkLock claiming, LastUse lastUse) {
    /// @param revived what to open a log with that was undeleted or dropped; null for one that the start has found
    /// @param isClaimed whether it is being opened
    public record Unopened(OpeningHints revived, boolean isClaimed) {}

    public static DataDirectory of(Uuid id, Disk disk, Logs logs, Logs.Inventory inventory) {
        var futures = new ConcurrentSkipListMap<TopicPartition, Path>();
        for (Path each : inventory.future()) futures.put(LogName.parse(each.name()).partition(), each);
        var waiting = new ConcurrentSkipListMap<TopicPartition, Unopened>();
        for (TopicPartition each : inventory.live()) waiting.put(each, new Unopened(null, false));
        return new DataDirectory(id, disk, logs, inventory, waiting, futures,
                new CheckpointNotes(disk, logs, inventory, waiting.keySet()), new WorkLock(disk),
                new LastUse(disk, id));
    }

    /// The names of the [#waiting] logs. Whoever has opened one removes it.
    public Set<TopicPartition> unopened() {
        return waiting.keySet();
    }

    /// Whether an unopened log was undeleted or dropped.
    boolean isRevived(TopicPartition name) {
        return waiting.get(name) instanceof Unopened log && log.revived != null;
    }

    /// Whether the log of that name that is there is of that topic. Blocks.
    boolean holds(TopicPartition name, Uuid topicId) {
        return topicId.equals(Log.topicIdOf(disk, name));
    }

    /// Somebody opens a log that may be there; nobody sets it aside from then on. Blocks.
    ///
    /// @return whether it is there
    boolean claim(TopicPartition name) {
        return waiting.containsKey(name) && claiming.call(
                () -> waiting.computeIfPresent(name, (_, log) -> new Unopened(log.revived, true)) != null);
    }

    /// It could not be opened, and is tried again.
    void disclaim(TopicPartition name) {
        waiting.computeIfPresent(name, (_, log) -> new Unopened(log.revived, false));
    }

    /// Renames a log that was found and that nobody opened: the metadata places no such replica here, or
    /// has it elsewhere. Blocks.
    ///
    /// @return false if it is being opened
    boolean setAside(TopicPartition name) {
        Runnable rename = () -> {
            // A log whose directory has been removed has made way already, and is no fault of the disk.
            if (disk.exists(LogName.live(name)) || !isMounted(name)) LogName.setAside(disk, name);
        };
        if (!renameFound(name, rename)) return false;
        disk.syncDirectory(Path.ROOT);
        return true;
    }

    /// Has `rename` take a found log away, unless the log is being opened. Blocks.
    boolean renameFound(TopicPartition name, Runnable rename) {
        return claiming.call(() -> {
            if (!(waiting.get(name) instanceof Unopened log) || log.isClaimed) return false;
            rename.run();
            waiting.remove(name);
            return true;
        });
    }

    /// A bug has ended the opening of a log. What it has left is recovered at the next attempt. Blocks.
    void openingFailed(TopicPartition name, long nowMs) {
        OpeningHints was = waiting.containsKey(name) ? hints(name, nowMs) : OpeningHints.unclean(nowMs);
        if (!disk.exists(LogName.live(name))) return;
        revive(name, new OpeningHints(false, was.recoveryPoint(), was.startOffset(), was.highWatermark(),
                was.cleanEnd(), nowMs));
    }

    /// A kept log has its old name again, or an open one was dropped. It counts as found from now on.
    void revive(TopicPartition name, OpeningHints hints) {
        waiting.put(name, new Unopened(hints, false));
    }

    /// Whether the directory itself is still there, so that a missing file of that log concerns no other.
    boolean isMounted(TopicPartition name) {
        try {
            return disk.exists(LogName.live(name)) || disk.exists(new Path("meta.properties"));
        } catch (DiskFault _) {
            return false;
        }
    }

    /// Whether a fault is a missing file of that log, and so no fault of the disk.
    boolean hasLostFile(TopicPartition name, DiskFault fault) {
        return fault.kind() == DiskFault.Kind.MISSING && isMounted(name);
    }

    /// What the checkpoints say about a log that was gone at the start; null if there was no such log. They know logs
    /// only by name, so ask only about a replica that the broker had before it started.
    OpeningHints hintsOfVanished(TopicPartition name, long nowMs) {
        boolean wasHere = inventory.recoveryPoints().containsKey(name) || inventory.highWatermarks().containsKey(name);
        boolean hasVanished = wasHere && !inventory.live().contains(name);
        return hasVanished && (inventory.isClean() || !wasDeleted(name)) ? inventory.hints(name, nowMs) : null;
    }

    /// After a crash, the checkpoints can still name a log that the broker itself had just deleted.
    private boolean wasDeleted(TopicPartition name) {
        return inventory.kept().stream().anyMatch(each -> each.partition().equals(name))
                || inventory.deleting().stream().anyMatch(each -> LogName.parse(each.name()).partition().equals(name));
    }

    /// What to open a found log with.
    OpeningHints hints(TopicPartition name, long nowMs) {
        return waiting.get(name) instanceof Unopened log && log.revived != null ? log.revived
                : inventory.hints(name, nowMs);
    }

    /// The same for a copy that an earlier life began.
    ///
    /// @return false if somebody goes on with it
    boolean setCopyAside(TopicPartition name) {
        Path copy = futures.remove(name);
        if (copy == null) return false;
        LogName.setAside(disk, name, copy);
        disk.syncDirectory(Path.ROOT);
        return true;
    }

    /// Whether logs lie here that were left uncleanly and that nobody has looked into since, perhaps because
    /// this life ended before it knew which ones are its own.
    boolean needsRecovery() {
        return waiting.values().stream().anyMatch(each -> each.revived != null || !inventory.isClean());
    }

    @Override
    public String toString() {
        return disk.dir().path();
    }
}
