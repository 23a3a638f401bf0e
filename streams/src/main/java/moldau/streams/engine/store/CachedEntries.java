package moldau.streams.engine.store;

import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import moldau.client.common.utils.Bytes;
import moldau.streams.engine.metrics.StoreMeters;
import moldau.streams.processor.RecordContext;
import moldau.streams.processor.StateStore;

/// The entries of one store in a [Cache]: the last value of each key that was written, until it
/// goes on.
final class CachedEntries {
    /// What an entry takes beside its key and value, roughly.
    private static final int ENTRY_BYTES = 96;

    private final Indexed<Entry> entries;
    private final Entry recent = new Entry(null);
    private final Entry dirty = new Entry(null);
    private final Cache cache;
    private final StoreMeters meters;
    private final Drain drain;
    /// The store that they go on to; null if it is the program's own.
    private final ManagedStore below;
    /// The entry found last: most changes follow a look at the same key.
    private Entry last;

    /// Takes entries that go on.
    interface Drain {
        /// @param value null deletes
        /// @param below whether the store below has the key
        void drained(Bytes key, byte[] value, RecordContext origin, Below below);
    }

    /// Whether the store below has a key, as far as the cache knows.
    enum Below {
        UNKNOWN,
        ABSENT,
        PRESENT
    }

    /// A member of two rings: by last use, and by last change if it waits to go on.
    static final class Entry {
        final Bytes key;
        byte[] value;
        RecordContext origin;
        Below below = Below.UNKNOWN;
        /// It was only looked at, and not changed since.
        private boolean isCopy;
        private Entry older = this;
        private Entry newer = this;
        private Entry dirtyBefore = this;
        private Entry dirtyAfter = this;
        private boolean gone;

        private Entry(Bytes key) {
            this.key = key;
        }

        boolean isCopy() {
            return isCopy;
        }

        private boolean isDirty() {
            return dirtyAfter != this;
        }

        private long bytes() {
            return ENTRY_BYTES + key.get().length + (value == null ? 0 : value.length);
        }

        private void use(Entry recent) {
            unuse();
            older = recent.older;
            newer = recent;
            older.newer = this;
            recent.older = this;
        }

        private void unuse() {
            older.newer = newer;
            newer.older = older;
            older = this;
            newer = this;
        }

        private void soil(Entry dirty) {
            clean();
            dirtyBefore = dirty.dirtyBefore;
            dirtyAfter = dirty;
            dirtyBefore.dirtyAfter = this;
            dirty.dirtyBefore = this;
        }

        private void clean() {
            dirtyBefore.dirtyAfter = dirtyAfter;
            dirtyAfter.dirtyBefore = dirtyBefore;
            dirtyBefore = this;
            dirtyAfter = this;
        }
    }

    CachedEntries(StoreContext context, Drain drain, StateStore below) {
        this(context, drain, below, new Index<>());
    }

    /// @param below where the drain leads to
    /// @param entries empty
    CachedEntries(StoreContext context, Drain drain, StateStore below, Indexed<Entry> entries) {
        this.below = below instanceof ManagedStore managed ? managed : null;
        this.entries = entries;
        this.cache = context.cache();
        this.meters = context.meters(below.name());
        meters.hasCache(context.taskId());
        this.drain = drain;
    }

    /// The entry, whose value is null if the key was deleted; null if nothing is known of the key.
    Entry get(Bytes key) {
        Entry known = last;
        if (known != null && !known.gone && known.key.equals(key)) return known;
        Entry found = entries.get(key);
        if (found != null) last = found;
        return found;
    }

    /// As above, for a reader of the store.
    Entry read(Bytes key) {
        Entry entry = get(key);
        meters.cacheRead(entry != null);
        return entry;
    }

    /// Holds a change back.
    void put(Bytes key, byte[] value, RecordContext origin) {
        put(key, value, origin, Below.UNKNOWN);
    }

    /// @param below of a key that has no entry yet
    void put(Bytes key, byte[] value, RecordContext origin, Below below) {
        Entry entry = set(key, value, below);
        entry.isCopy = false;
        entry.origin = origin;
        entry.soil(dirty);
        evict();
    }

    /// Keeps what the store below has.
    void copy(Bytes key, byte[] value) {
        set(key, value, Below.PRESENT).isCopy = true;
    }

    /// Forgets a key that nobody below has heard of.
    ///
    /// @return false if it has to be deleted below
    boolean drop(Bytes key) {
        Entry entry = get(key);
        if (entry == null || entry.below != Below.ABSENT) return false;
        forget(entry);
        return true;
    }

    private Entry set(Bytes key, byte[] value, Below below) {
        Entry entry = get(key);
        if (entry == null) {
            entry = new Entry(key);
            entry.value = value;
            entry.below = below;
            entries.put(key, entry);
        } else {
            cache.add(-entry.bytes());
            // Other threads must not see the array before its content.
            VarHandle.releaseFence();
            entry.value = value;
        }
        cache.add(entry.bytes());
        entry.use(recent);
        return entry;
    }

    private void evict() {
        while (cache.isFull() && recent.newer != recent) {
            Entry oldest = recent.newer;
            if (oldest.isDirty()) flush();
            if (recent.newer == oldest) forget(oldest);
        }
    }

    private void forget(Entry entry) {
        assert !entry.gone : "an entry leaves the cache twice";
        cache.add(-entry.bytes());
        entry.unuse();
        entry.clean();
        entry.gone = true;
        entries.remove(entry.key);
    }

    /// Lets all changes go on, by their last update. What they cause may be held back anew.
    ///
    /// @return false if there were none
    boolean flush() {
        List<Entry> leaving = new ArrayList<>();
        while (dirty.dirtyAfter != dirty) {
            Entry entry = dirty.dirtyAfter;
            entry.clean();
            leaving.add(entry);
        }
        if (leaving.isEmpty()) return false;
        if (below != null) below.gather();
        try {
            for (Entry entry : leaving) drain(entry);
        } finally {
            if (below != null) below.apply();
        }
        for (Entry entry : leaving) if (entry.value == null && !entry.isDirty() && !entry.gone) forget(entry);
        return true;
    }

    private void drain(Entry entry) {
        // Changed again while others went on: its turn comes with the next flush.
        if (entry.isDirty() || entry.gone) return;
        Below before = entry.below;
        // What is deleted may still be read below until all are through.
        entry.below = entry.value == null ? Below.UNKNOWN : Below.PRESENT;
        drain.drained(entry.key, entry.value, entry.origin, before);
    }

    /// Entries between both keys, deleted ones too.
    Iterator<Map.Entry<Bytes, Entry>> range(
            Bytes from, Bytes to, boolean toIncluded, boolean backwards) {
        return entries.range(from, to, toIncluded, backwards);
    }

    void clear() {
        while (recent.newer != recent) forget(recent.newer);
    }
}
