package moldau.broker.storage;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.log.LogName;
import moldau.log.Logs;
import moldau.log.TopicPartition;

/// What the checkpoint files of one directory say, and of what it is not true any more. They name logs
/// by topic and partition; but a log may be followed by another of its name, of another topic (B14) or
/// begun anew, of which what was noted of the first must never be believed: a recovery point too high
/// lets a start pass over what no sync has seen. On any thread; writing blocks.
public final class CheckpointNotes {
    private final Logs logs;
    private final Map<Logs.Checkpoint, Map<TopicPartition, Long>> written =
            new EnumMap<>(Logs.Checkpoint.class);
    /// The moment up to which what was noted of a log is of another one.
    private final Map<TopicPartition, Long> forgotten = new HashMap<>();
    /// The same for start offsets. They outlive a truncation, or deleted records would come back after a crash.
    private final Map<TopicPartition, Long> replaced = new HashMap<>();
    /// The offsets from before the node started, of the logs that no event loop has noted since. A log can be open for
    /// a minute before its own loop notes it, while the other loops already replace the file. Without its start offset,
    /// a log gets deleted records back. Without the cleaner's offset, a recovery takes compaction's gaps for corruption.
    private final Map<Logs.Checkpoint, Map<TopicPartition, Long>> inherited = new EnumMap<>(Logs.Checkpoint.class);
    /// The start offsets in the file. An event loop reads them without the lock, which is held while a file is synced.
    private volatile Map<TopicPartition, Long> storedStarts;
    private long moment;
    /// The notes that may still be written.
    private final List<Note> held = new ArrayList<>();
    private final Logs.Inventory inventory;

    /// What somebody noted at a moment.
    public record Note(long moment, Map<TopicPartition, Long> offsets) {}

    CheckpointNotes(Logs logs, Logs.Inventory inventory) {
        this.logs = logs;
        this.inventory = inventory;
        inherited.put(Logs.Checkpoint.LOG_START, new HashMap<>(inventory.startOffsets()));
        inherited.put(Logs.Checkpoint.CLEANER, new HashMap<>(inventory.cleanerOffsets()));
        var found = new HashSet<>(inventory.live());
        inventory.future().forEach(copy -> found.add(LogName.parse(copy.name()).partition()));
        for (Map<TopicPartition, Long> each : inherited.values()) each.keySet().retainAll(found);
        written.put(Logs.Checkpoint.RECOVERY_POINT, inventory.recoveryPoints());
        wrote(Logs.Checkpoint.LOG_START, inventory.startOffsets());
        written.put(Logs.Checkpoint.HIGH_WATERMARK, inventory.highWatermarks());
        written.put(Logs.Checkpoint.CLEANER, inventory.cleanerOffsets());
    }

    /// Of the logs there are now. The note counts until it is given to [#release].
    public synchronized Note note(Map<TopicPartition, Long> offsets) {
        held.add(new Note(moment, offsets));
        return held.getLast();
    }

    /// A note will not be written again. Names that no outdated note has any more are dropped, or the name of every
    /// partition that was ever here would stay in memory.
    public synchronized void release(Note note) {
        held.removeIf(each -> each == note);
        forgotten.entrySet().removeIf(each -> !isNotedBefore(each.getKey(), each.getValue()));
        replaced.keySet().retainAll(forgotten.keySet());
    }

    private boolean isNotedBefore(TopicPartition name, long before) {
        for (Note each : held) if (each.moment < before && each.offsets.containsKey(name)) return true;
        return inventory.recoveryPoints().containsKey(name) || inventory.startOffsets().containsKey(name)
                || inventory.highWatermarks().containsKey(name) || inventory.cleanerOffsets().containsKey(name);
    }

    /// Of logs an earlier life left.
    public static Note found(Map<TopicPartition, Long> offsets) {
        return new Note(0, offsets);
    }

    /// Whether [#write] itself keeps what an earlier life left in this file. It then leaves out offsets of 0.
    public boolean inherits(Logs.Checkpoint kind) {
        return inherited.containsKey(kind);
    }

    /// Replaces a file; later notes of a log count more than earlier ones.
    public synchronized void write(Logs.Checkpoint kind, Collection<Note> notes) {
        var all = new TreeMap<TopicPartition, Long>();
        for (Note note : notes) {
            note.offsets.forEach((name, offset) -> {
                if (isOf(kind, note.moment, name)) all.put(name, offset);
            });
        }
        if (inherits(kind)) {
            inherited.get(kind).keySet().removeIf(all::containsKey);
            all.putAll(inherited.get(kind));
            all.values().removeIf(offset -> offset == 0);
        }
        logs.write(kind, all);
        wrote(kind, all);
    }

    private void wrote(Logs.Checkpoint kind, Map<TopicPartition, Long> offsets) {
        written.put(kind, offsets);
        if (kind == Logs.Checkpoint.LOG_START) storedStarts = offsets;
    }

    /// The start offset that a log in this directory would have after a crash, or 0. Does not block.
    long storedStart(TopicPartition name) {
        return storedStarts.getOrDefault(name, 0L);
    }

    private boolean isOf(Logs.Checkpoint kind, long moment, TopicPartition name) {
        return moment >= (kind == Logs.Checkpoint.LOG_START ? replaced : forgotten).getOrDefault(name, 0L);
    }

    /// Whether what an earlier life noted is of another log than there is.
    synchronized boolean isForgotten(TopicPartition name) {
        return forgotten.containsKey(name);
    }

    /// Nothing that was noted of this name is of the log that will have it.
    public synchronized void forget(TopicPartition name) {
        forget(name, List.of(Logs.Checkpoint.values()));
    }

    /// The log was cut: where its recovery began is not on the platter any more, and what was clean may be
    /// written again.
    public synchronized void forgetWhatWasCut(TopicPartition name) {
        forget(name, List.of(Logs.Checkpoint.RECOVERY_POINT, Logs.Checkpoint.CLEANER));
    }

    /// A log was opened that may have lost its end, or have been dropped in the middle of a cut.
    ///
    /// @param recoveryPoint the latest that can have been noted
    synchronized void forgetIfBeyond(TopicPartition name, long recoveryPoint, long endOffset) {
        long stored = written.get(Logs.Checkpoint.RECOVERY_POINT).getOrDefault(name, 0L);
        if (Math.max(stored, recoveryPoint) > endOffset) forgetWhatWasCut(name);
    }

    private void forget(TopicPartition name, List<Logs.Checkpoint> kinds) {
        forgotten.put(name, ++moment);
        if (kinds.contains(Logs.Checkpoint.LOG_START)) replaced.put(name, moment);
        for (Logs.Checkpoint each : kinds) if (inherits(each)) inherited.get(each).remove(name);
        for (Logs.Checkpoint each : kinds) {
            if (!written.get(each).containsKey(name)) continue;
            var rest = new TreeMap<>(written.get(each));
            rest.remove(name);
            logs.write(each, rest);
            wrote(each, rest);
        }
    }
}
