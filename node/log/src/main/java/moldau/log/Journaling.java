package moldau.log;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import moldau.base.Path;
import moldau.log.journal.Key;

/// The rules for the keys of one log, which keep every entry of the journal true (I128). It does no I/O.
///
/// ```text
///   made ──► FRESH ──► USED ──► given up ──► gone
///         ^                               ^
///         └─ a flush has synced the segments, then made or deleted the file, and then synced the directory
/// ```
///
/// No byte of a segment changes while the journal may have entries of it, and a key that was given up is never used
/// again.
final class Journaling {
    /// The key that takes entries; null if none does.
    private Held current;
    /// All other keys whose files may exist.
    private final List<Held> leaving = new ArrayList<>(0);
    /// The bytes of the current key's segment that are durable.
    private int durableBytes;

    private static final class Held {
        final Key key;
        final long base;
        boolean hasEntries;

        Held(Key key, long base, boolean hasEntries) {
            this.key = key;
            this.base = base;
            this.hasEntries = hasEntries;
        }
    }

    /// What a flush does to the files of keys.
    ///
    /// @param made null for none
    /// @param base of the active segment, of which the flush covers `bytes`
    record Change(List<Key> deleted, Key made, long base, int bytes) {
        static final Change NONE = new Change(List.of(), null, -1, 0);

        boolean changesFiles() {
            return !deleted.isEmpty() || made != null;
        }
    }

    /// An earlier life has left this key.
    void found(Key key) {
        leaving.add(new Held(key, SegmentFiles.offset(key.segment().name(), SegmentFiles.LOG), true));
    }

    /// The highest base offset for which an earlier life has left a key; -1 if it has left none.
    long lastFoundBase() {
        return leaving.stream().mapToLong(each -> each.base).max().orElse(-1);
    }

    /// Goes on with the key that a clean stop has left for the active segment, all of which is durable.
    void resume(long base, int bytes) {
        if (leaving.size() != 1 || leaving.getFirst().base != base) return;
        current = leaving.removeFirst();
        durableBytes = bytes;
    }

    /// @return the position in the segment at which the next entry begins; -1 if it has no key
    int durableBytes(long base) {
        return current != null && current.base == base ? durableBytes : -1;
    }

    /// The key for the next entry.
    Key use() {
        current.hasEntries = true;
        return current.key;
    }

    /// An entry is durable.
    ///
    /// @return false if its key was given up meanwhile, so that it does not count
    boolean journaled(Key key, int endPosition) {
        if (current == null || current.key != key) return false;
        durableBytes = endPosition;
        return true;
    }

    /// The next flush deletes the current key.
    void giveUp() {
        if (current != null) leaving.add(current);
        current = null;
    }

    /// The base offset of the first segment that the journal may have entries of; `Long.MAX_VALUE` if there is none.
    long firstWithEntries() {
        long first = current != null && current.hasEntries ? current.base : Long.MAX_VALUE;
        for (Held each : leaving) if (each.hasEntries) first = Math.min(first, each.base);
        return first;
    }

    boolean hasEntries() {
        return firstWithEntries() != Long.MAX_VALUE;
    }

    /// Whether only a flush can put the keys in order.
    boolean wantsFlush(long activeBase) {
        return !leaving.isEmpty() || current != null && current.base != activeBase;
    }

    /// Plans the part of a flush that is about to start.
    ///
    /// @param keys makes the key of a segment; null if the log needs none
    Change begin(Segment active, int bytes, Function<Path, Key> keys) {
        if (current != null && current.base != active.baseOffset) giveUp();
        List<Key> deleted = leaving.isEmpty() ? List.of() : leaving.stream().map(each -> each.key).toList();
        Key made = current == null && keys != null ? keys.apply(active.log.path) : null;
        // Until the flush has counted, nobody knows whether the file exists.
        if (made != null) leaving.add(new Held(made, active.baseOffset, false));
        return new Change(deleted, made, active.baseOffset, bytes);
    }

    /// The files of these keys are durably gone.
    void deleted(List<Key> keys) {
        if (keys.isEmpty()) return;
        leaving.removeIf(each -> keys.contains(each.key));
        keys.forEach(Key::cover);
    }

    /// A flush is complete, and the log was neither cut nor renamed meanwhile.
    ///
    /// @param hasMadeKey false if the disk had no room for the file
    void flushed(Change change, boolean hasMadeKey) {
        for (int i = 0; change.made != null && i < leaving.size(); i++) {
            if (leaving.get(i).key != change.made) continue;
            assert current == null : current.key;
            Held made = leaving.remove(i);
            if (hasMadeKey) current = made;
        }
        if (current != null && current.base == change.base) durableBytes = change.bytes;
    }

    /// The log is being closed, so a flush that is still under way must make no key any more.
    void cancelUnmade() {
        for (Held each : leaving) if (!each.hasEntries) each.key.cover();
    }

    /// All keys whose files may exist.
    List<Key> all() {
        var all = new ArrayList<Key>(1);
        if (current != null) all.add(current.key);
        for (Held each : leaving) all.add(each.key);
        return all;
    }
}
