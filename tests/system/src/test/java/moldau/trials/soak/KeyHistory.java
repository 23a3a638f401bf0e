package moldau.trials.soak;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// The updates of one compacted partition. Each key must end with its last acknowledged value, and every record that
/// compaction has left must be at the offset at which it was acknowledged.
final class KeyHistory {
    private final Map<Long, Update> acknowledged = new HashMap<>();
    private final Map<String, String> lastValues = new TreeMap<>();
    private final Set<Update> failed = new HashSet<>();

    /// @param value null for a tombstone
    record Update(String key, String value) {}

    synchronized void acknowledged(long offset, Update update) {
        acknowledged.put(offset, update);
        lastValues.put(update.key, update.value);
    }

    /// The update may have been written all the same.
    synchronized void failed(Update update) {
        failed.add(update);
    }

    synchronized List<String> judge(SortedMap<Long, Update> log) {
        var misses = new ArrayList<String>();
        var values = new HashMap<String, String>();
        log.forEach((offset, update) -> {
            values.put(update.key, update.value);
            if (!update.equals(acknowledged.get(offset)) && !failed.contains(update)) {
                misses.add("not acknowledged at offset " + offset + ": " + update);
            }
        });
        lastValues.forEach((key, value) -> {
            if (!Objects.equals(value, values.get(key))) misses.add(key + " is " + values.get(key) + ", not " + value);
        });
        return misses;
    }
}
