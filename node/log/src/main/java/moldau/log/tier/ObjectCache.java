package moldau.log.tier;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/// Manifests, indexes and bookmarks that were read lately, up to so many bytes. For all threads.
final class ObjectCache {
    /// What an entry costs beside its bytes.
    private static final int ENTRY_BYTES = 512;

    private final long bytesMax;
    private final Map<String, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    private record Entry(Object value, int bytes) {}

    ObjectCache(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// Returns the cached value, or loads it. Threads that miss at the same time each load it, rather than wait.
    <T> T get(String key, Class<T> type, Supplier<T> load, ToIntFunction<T> size) {
        T known = find(key, type);
        if (known != null) return known;
        T value = load.get();
        put(key, value, size.applyAsInt(value));
        return value;
    }

    /// @return null if it is not here
    synchronized <T> T find(String key, Class<T> type) {
        Entry known = entries.get(key);
        return known == null ? null : type.cast(known.value);
    }

    synchronized void put(String key, Object value, int size) {
        var entry = new Entry(value, size + ENTRY_BYTES);
        Entry before = entries.put(key, entry);
        bytes += entry.bytes - (before == null ? 0 : before.bytes);
        for (Iterator<Entry> oldest = entries.values().iterator(); bytes > bytesMax; oldest.remove()) {
            bytes -= oldest.next().bytes;
        }
    }

    /// Drops the entries whose keys have this prefix, for example because their download may have been corrupt.
    synchronized void forget(String keyStart) {
        entries.entrySet().removeIf(each -> {
            boolean goes = each.getKey().startsWith(keyStart);
            if (goes) bytes -= each.getValue().bytes;
            return goes;
        });
    }
}
