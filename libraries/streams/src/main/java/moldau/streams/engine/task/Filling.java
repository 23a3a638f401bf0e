package moldau.streams.engine.task;

import java.util.HashMap;
import java.util.Map;

/// How far the stores of a task are filled before it can run, as its instance notes it beside the offsets that
/// the group has committed: so everybody can see it who may see the group.
///
/// @param left still to come
/// @param all that there were to come
/// @param areBytes whether these are bytes of a snapshot, rather than records of changelogs
/// @param leftMs how long that will take; [#UNKNOWN] if it cannot be said
public record Filling(long left, long all, boolean areBytes, long leftMs) {
    public static final long UNKNOWN = -1;

    /// Instances say it more often. An older note is of one that ended, or was taken over by another library.
    private static final long FRESH_MS = 60_000;
    private static final String LEFT = "moldau.filling.left";
    private static final String ALL = "moldau.filling.all";
    private static final String AT = "moldau.filling.at";
    private static final String BYTES = "moldau.filling.bytes";
    private static final String MS = "moldau.filling.ms";

    /// Of records, at an unknown pace.
    public Filling(long left, long all) {
        this(left, all, false, UNKNOWN);
    }

    /// @param committed the text beside an offset of one of the task's inputs
    /// @return null if the task runs, as far as is known
    public static Filling read(String committed, long wallMs) {
        Map<String, Long> notes = CommittedText.read(committed).notes();
        boolean isFresh = Math.abs(wallMs - notes.getOrDefault(AT, Long.MIN_VALUE / 2)) < FRESH_MS;
        if (!isFresh) return null;
        return new Filling(notes.getOrDefault(LEFT, 0L), notes.getOrDefault(ALL, 0L), notes.containsKey(BYTES),
                notes.getOrDefault(MS, UNKNOWN));
    }

    public int percent() {
        return all <= 0 ? 100 : (int) ((all - left) * 100 / all);
    }

    /// The same text with this noted, too.
    String noted(String committed, long wallMs) {
        CommittedText before = CommittedText.read(committed);
        Map<String, Long> notes = new HashMap<>(before.notes());
        forget(notes);
        notes.putAll(Map.of(LEFT, left, ALL, all, AT, wallMs));
        if (areBytes) notes.put(BYTES, 1L);
        if (leftMs != UNKNOWN) notes.put(MS, leftMs);
        return new CommittedText(before.partitionTimeMs(), notes).write();
    }

    /// Leaves only what is the task's own.
    static void forget(Map<String, Long> notes) {
        notes.remove(LEFT);
        notes.remove(ALL);
        notes.remove(AT);
        notes.remove(BYTES);
        notes.remove(MS);
    }

    static String without(String committed) {
        CommittedText before = CommittedText.read(committed);
        Map<String, Long> notes = new HashMap<>(before.notes());
        forget(notes);
        return new CommittedText(before.partitionTimeMs(), notes).write();
    }
}
