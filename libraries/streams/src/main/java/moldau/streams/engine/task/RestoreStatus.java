package moldau.streams.engine.task;

import java.util.HashMap;
import java.util.Map;

/// The restore progress of a task. It is published in the metadata of committed offsets, so that anyone who may
/// describe the group can see it.
///
/// @param left the remaining amount
/// @param all the total amount
/// @param areBytes whether the amounts are snapshot bytes, rather than changelog records
/// @param leftMs the estimated remaining time, or [#UNKNOWN]
public record RestoreStatus(long left, long all, boolean areBytes, long leftMs) {
    public static final long UNKNOWN = -1;

    /// Live instances report more often than this. An older report is from an instance that stopped, or was carried
    /// along by another library.
    private static final long FRESH_MS = 60_000;
    private static final String LEFT = "moldau.filling.left";
    private static final String ALL = "moldau.filling.all";
    private static final String AT = "moldau.filling.at";
    private static final String BYTES = "moldau.filling.bytes";
    private static final String MS = "moldau.filling.ms";

    /// Creates a progress in records, without a time estimate.
    public RestoreStatus(long left, long all) {
        this(left, all, false, UNKNOWN);
    }

    /// @param committed the commit metadata of one of the task's input partitions
    /// @return null if there is no recent report, so that the task is presumably running
    public static RestoreStatus read(String committed, long wallMs) {
        Map<String, Long> notes = CommitMetadata.read(committed).notes();
        boolean isFresh = Math.abs(wallMs - notes.getOrDefault(AT, Long.MIN_VALUE / 2)) < FRESH_MS;
        if (!isFresh) return null;
        return new RestoreStatus(notes.getOrDefault(LEFT, 0L), notes.getOrDefault(ALL, 0L), notes.containsKey(BYTES),
                notes.getOrDefault(MS, UNKNOWN));
    }

    public int percent() {
        return all <= 0 ? 100 : (int) ((all - left) * 100 / all);
    }

    /// Returns the commit metadata with this progress added.
    String noted(String committed, long wallMs) {
        CommitMetadata before = CommitMetadata.read(committed);
        Map<String, Long> notes = new HashMap<>(before.notes());
        forget(notes);
        notes.putAll(Map.of(LEFT, left, ALL, all, AT, wallMs));
        if (areBytes) notes.put(BYTES, 1L);
        if (leftMs != UNKNOWN) notes.put(MS, leftMs);
        return new CommitMetadata(before.partitionTimeMs(), notes).write();
    }

    /// Removes the progress entries from commit metadata, and leaves the processors' entries.
    static void forget(Map<String, Long> notes) {
        notes.remove(LEFT);
        notes.remove(ALL);
        notes.remove(AT);
        notes.remove(BYTES);
        notes.remove(MS);
    }

    static String without(String committed) {
        CommitMetadata before = CommitMetadata.read(committed);
        Map<String, Long> notes = new HashMap<>(before.notes());
        forget(notes);
        return new CommitMetadata(before.partitionTimeMs(), notes).write();
    }
}
