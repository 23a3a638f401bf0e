package moldau.broker.storage;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import moldau.log.TopicPartition;

/// What one checkpoint file holds, and what it should hold. This does no I/O, so event loops can take its lock.
///
/// A write is [#beginWrite], [#beginPurge] or [#beginLast], and then [#wrote] if it has worked. There is one at a time.
final class CheckpointContent {
    /// The latest note of each shard. Where two have the same name, the later shard counts.
    private final Map<Integer, Map<TopicPartition, Long>> noted = new TreeMap<>();
    /// The offsets from before the node started, of the logs that no event loop has noted since. A log can be open for
    /// a minute before its own loop notes it, while the other loops already replace the file. Without its start offset,
    /// a log gets deleted records back. Without the cleaner's offset, a recovery takes compaction's gaps for
    /// corruption.
    private final Map<TopicPartition, Long> inherited;
    /// The names that were forgotten, and that the file has or is about to get.
    private final Set<TopicPartition> outdated = new HashSet<>();
    /// The names that were outdated when the latest write began, unless it has worked.
    private final Set<TopicPartition> leaving = new HashSet<>();
    private Map<TopicPartition, Long> writing = Map.of();
    private Map<TopicPartition, Long> stored;
    /// How often the notes have changed: in all, when the latest write of them began, and as of the file.
    private long changes;
    private long writingChanges;
    private long storedChanges;
    private boolean isClosed;

    CheckpointContent(Map<TopicPartition, Long> stored, Map<TopicPartition, Long> inherited) {
        this.stored = stored;
        this.inherited = inherited;
    }

    /// @param offsets belongs to this object from now on
    synchronized void note(int shard, Map<TopicPartition, Long> offsets) {
        if (!offsets.equals(noted.put(shard, offsets))) changes++;
        if (!inherited.isEmpty()) offsets.keySet().forEach(inherited::remove);
    }

    /// No write that begins from now on has an offset above `offset` that was noted of `name` so far.
    synchronized void forgetAbove(TopicPartition name, long offset) {
        Predicate<Map<TopicPartition, Long>> isAbove = offsets -> offsets.getOrDefault(name, offset) > offset;
        for (Map<TopicPartition, Long> each : noted.values()) if (isAbove.test(each)) each.remove(name);
        if (isAbove.test(inherited)) inherited.remove(name);
        if (isAbove.test(stored) || isAbove.test(writing)) outdated.add(name);
    }

    /// Whether a crash could still leave a forgotten offset of `name` in the file.
    synchronized boolean isOutdated(TopicPartition name) {
        return outdated.contains(name) || leaving.contains(name);
    }

    /// The offset that is durable, or 0.
    synchronized long stored(TopicPartition name) {
        return stored.getOrDefault(name, 0L);
    }

    /// Returns all that was noted, or null if the file has that already.
    ///
    /// @param unopened the offsets of logs that no shard has
    /// @param forgotten the names among them that do not count any more
    synchronized Map<TopicPartition, Long> beginWrite(
            Map<TopicPartition, Long> unopened, Set<TopicPartition> forgotten) {
        if (storedChanges == changes || isClosed) return null;
        var all = new HashMap<>(unopened);
        all.keySet().removeIf(forgotten::contains);
        all.putAll(inherited);
        noted.values().forEach(all::putAll);
        return begin(all, changes);
    }

    /// Returns what the file has without the outdated names. The notes are not used, because they lack the logs of a
    /// shard that has not noted anything yet.
    synchronized Map<TopicPartition, Long> beginPurge() {
        var rest = new HashMap<>(stored);
        outdated.forEach(rest::remove);
        leaving.forEach(rest::remove);
        return begin(rest, storedChanges);
    }

    /// The logs are closed. No note is written after these offsets, because it would be older.
    synchronized Map<TopicPartition, Long> beginLast(Map<TopicPartition, Long> offsets) {
        isClosed = true;
        return begin(offsets, changes);
    }

    private Map<TopicPartition, Long> begin(Map<TopicPartition, Long> offsets, long asOfChanges) {
        leaving.addAll(outdated);
        outdated.clear();
        writing = offsets;
        writingChanges = asOfChanges;
        return offsets;
    }

    /// The write that began last has left these offsets in the file.
    synchronized void wrote(Map<TopicPartition, Long> offsets) {
        stored = offsets;
        storedChanges = writingChanges;
        leaving.clear();
        writing = Map.of();
    }
}
