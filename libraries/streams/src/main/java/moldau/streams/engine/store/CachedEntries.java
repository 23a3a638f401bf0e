package moldau.streams.engine.store;

import static moldau.streams.engine.store.PackedPages.NOWHERE;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import moldau.streams.engine.metrics.StoreMeters;
import moldau.streams.processor.RecordContext;
import moldau.streams.query.Position;

/// The record cache of one store, accounted in a [Cache]. It holds dirty entries until they are flushed, and flushed
/// entries and copies of read values while there is room. The oldest entries are evicted first.
///
/// The task's thread writes; any thread may read. The monitor guards the entries, and is released while a flushed entry
/// is written and forwarded.
final class CachedEntries {
    /// The result of [#read] for a cache miss.
    static final byte[] UNKNOWN = {};

    /// The approximate heap overhead of an entry in the sorted key index.
    private static final int SORTED_BYTES = 104;
    /// While the cache has room, it is not compacted for less garbage than this.
    private static final int WASTE_BYTES_MIN = 64 << 10;
    /// The flag of an entry that has not been flushed. Such an entry's note holds its record context.
    private static final int DIRTY = 1;
    /// The flag of an entry that was only read from the inner store, and not written since.
    private static final int COPY = 2;
    private static final int BELOW_SHIFT = 2;
    private static final Below[] BELOWS = Below.values();

    private final PackedEntries entries;
    private final PackedOrigin origins = new PackedOrigin();
    private final Keyed keyed;
    private final StoreContext context;
    private final Cache cache;
    private final StoreMeters meters;
    private final Drain drain;
    private final LongSupplier latestBelow;
    private final HeldOffsets heldOffsets;
    private StorePosition progress = new StorePosition();
    /// The sorted key index. It is built on the first range query, because most stores never get one.
    private SortedKeys sorted;
    /// The open iterators that still read from the cache. They are held weakly, because applications may not close
    /// them.
    private final Set<InOrder> ranges = Collections.newSetFromMap(new WeakHashMap<>());
    /// The position at which flushing starts. No earlier entry is dirty.
    private int firstDirty = NOWHERE;
    /// The bytes of record contexts that flushed entries no longer need.
    private long staleNotes;
    /// The cache contains every window or session of the inner store whose time is after this.
    private long unknownUntil = Long.MAX_VALUE;
    /// The earliest window or session time of the most recent lookup.
    private long wantedFrom = Long.MAX_VALUE;
    private int dirtyCount;
    /// The size that was last reported to the thread's [Cache].
    private long bytes;
    /// True during a flush, when entries must not be moved or evicted.
    private boolean isFlushing;

    /// The format of the keys: plain, or with a window or session suffix.
    enum Keyed {
        PLAIN(0),
        WINDOWS(WindowKey.SUFFIX_BYTES),
        SESSIONS(SessionKey.SUFFIX_BYTES);

        /// The length of the key's suffix. It starts with the window start or session end, by which entries expire.
        private final int suffixBytes;

        Keyed(int suffixBytes) {
            this.suffixBytes = suffixBytes;
        }
    }

    /// Receives the entries that are flushed from the cache.
    interface Drain {
        /// @param value null for a delete
        /// @param origin the record context, valid only during this call
        /// @param below whether the inner store has the key
        void drained(Bytes key, byte[] value, RecordContext origin, Below below);
    }

    /// Whether the inner store has a key, as far as the cache knows.
    enum Below {
        UNKNOWN,
        ABSENT,
        PRESENT
    }

    /// One of a key's sessions.
    ///
    /// @param value null if it was deleted
    record Session(long start, long end, byte[] value, boolean isCopy) {}

    /// @param latestBelow supplies a time after which the inner store has no entries; `Long.MAX_VALUE` if unknown
    CachedEntries(StoreContext context, String store, Keyed keyed, Drain drain, LongSupplier latestBelow) {
        this.context = context;
        this.cache = context.cache();
        this.entries = new PackedEntries(keyed == Keyed.SESSIONS ? keyed.suffixBytes : 0);
        this.keyed = keyed;
        this.drain = drain;
        this.latestBelow = latestBelow;
        this.heldOffsets = context.heldOffsets(store);
        this.meters = context.meters(store);
        meters.hasCache(context.taskId());
    }

    /// @return null if the key has no value; [#UNKNOWN] on a cache miss, when the inner store must be read
    synchronized byte[] read(Bytes key) {
        if (CommittedReads.areRequested()) return UNKNOWN;
        boolean isHere = entries.find(key.get());
        meters.cacheRead(isHere);
        if (isHere) return entries.value();
        if (keyed == Keyed.PLAIN) return UNKNOWN;
        return answersFrom(Longs.at(key.get(), key.get().length - keyed.suffixBytes)) ? null : UNKNOWN;
    }

    /// Returns the input position of the cached writes, which may be ahead of the inner store's.
    synchronized Position position() {
        return CommittedReads.areRequested() ? Position.emptyPosition() : progress.position();
    }

    synchronized boolean isFlushed() {
        return dirtyCount == 0 && !isFlushing;
    }

    /// Like [#hasAllFrom], but also remembers the time, so that eviction spares the entries from that time on.
    synchronized boolean answersFrom(long time) {
        wantedFrom = time;
        return hasAllFrom(time);
    }

    /// Whether the cache has all of the store's entries from this time on. That is usually true for the timestamps of
    /// current records, so a new window needs no disk lookup.
    synchronized boolean hasAllFrom(long time) {
        return time > unknownUntil;
    }

    /// Adds a dirty entry, and flushes if the cache is full.
    ///
    /// @param below whether the inner store has the key; ignored if the key is already cached
    void put(Bytes key, byte[] value, RecordContext origin, Below below) {
        synchronized (this) {
            int noteLength = origins.write(origin);
            boolean isHere = entries.find(key.get());
            set(key, isHere, value, noteLength, DIRTY | (isHere ? below() : below).ordinal() << BELOW_SHIFT);
            context.advance(progress);
            if (!cache.isOff()) heldOffsets.add(origin);
            dirtyCount++;
            if (firstDirty == NOWHERE) firstDirty = entries.position();
            if (!isFlushing && waste() > Math.max(WASTE_BYTES_MIN, entries.bytes() / 2)) compact();
            reportSize();
        }
        while (!makeRoom(this) && flush()) {
            // Flushed entries are clean, so the next iteration can evict them.
        }
    }

    private boolean makeRoom(CachedEntries writer) {
        while (entries.isCrowded() && canShrink()) shrink(WASTE_BYTES_MIN);
        return cache.makeRoom(writer) && !entries.isCrowded();
    }

    /// Whether there is room to cache a value that was read. This may evict clean entries, but never flushes.
    boolean takesCopies() {
        return !cache.isOff() && makeRoom(null);
    }

    /// Caches a value that was read from the inner store. It never replaces an entry that was written.
    ///
    /// @param value null if the inner store has no value for the key
    synchronized void copy(Bytes key, byte[] value) {
        boolean isHere = entries.find(key.get());
        if (isHere && (entries.marks() & COPY) == 0) return;
        set(key, isHere, value, 0, COPY | (value == null ? Below.ABSENT : Below.PRESENT).ordinal() << BELOW_SHIFT);
        reportSize();
    }

    private void set(Bytes key, boolean isHere, byte[] value, int noteLength, int marks) {
        if (sorted != null && !(isHere && isListed()) && isListed(marks, value != null)) {
            sorted.add(Bytes.wrap(key.get().clone()));
        }
        if (isHere) {
            uncount();
        } else if (entries.count() == 0) {
            // Refresh the bound, because the inner store can change while the cache is empty, as during restoration.
            unknownUntil = latestBelow.getAsLong();
        }
        entries.put(key.get(), value, origins.written(), noteLength, marks, !isFlushing);
    }

    private boolean isListed() {
        return isListed(entries.marks(), entries.hasValue());
    }

    /// Whether an entry belongs in the sorted index. A cached miss does not, or an open iterator would return the key
    /// after a later put.
    private static boolean isListed(int marks, boolean hasValue) {
        return hasValue || (marks & COPY) == 0;
    }

    private Below below() {
        return BELOWS[entries.marks() >> BELOW_SHIFT];
    }

    private boolean isDirty() {
        return !entries.isGone() && (entries.marks() & DIRTY) != 0;
    }

    /// Removes the current entry from the counters, before it is replaced or removed.
    private void uncount() {
        if (isDirty()) dirtyCount--;
        else staleNotes -= entries.noteLength();
    }

    /// Removes a key that exists only in the cache, without a tombstone.
    ///
    /// @return false if the inner store may have the key, so that it needs a regular delete
    synchronized boolean drop(Bytes key) {
        if (!entries.find(key.get()) || below() != Below.ABSENT) return false;
        remove();
        context.advance(progress);
        reportSize();
        return true;
    }

    private void remove() {
        uncount();
        if (sorted != null) sorted.remove(Bytes.wrap(entries.key()));
        entries.remove();
        if (entries.count() == 0) unknownUntil = Long.MAX_VALUE;
    }

    private long waste() {
        return entries.waste() + staleNotes;
    }

    private void compact() {
        firstDirty = entries.compact(DIRTY);
        staleNotes = 0;
    }

    private void reportSize() {
        long now = entries.bytes() + (sorted == null ? 0 : (long) entries.count() * SORTED_BYTES);
        if (bytes == 0 && now > 0) cache.join(this);
        if (bytes > 0 && now == 0) cache.leave(this);
        cache.add(now - bytes);
        bytes = now;
    }

    long bytes() {
        return bytes;
    }

    /// Whether memory can be freed without flushing a dirty entry.
    synchronized boolean canShrink() {
        if (isFlushing || entries.first() == NOWHERE) return false;
        entries.look(entries.first());
        return !isKept() || isWasteful();
    }

    /// Whether the current entry must not be evicted: it is dirty, or a recent window while many entries are dirty.
    /// Flushing shrinks those a lot, and is cheaper than the disk lookup for every record that this eviction would
    /// cause.
    private boolean isKept() {
        return isDirty() || !entries.isGone() && keyed != Keyed.PLAIN && dirtyCount > entries.count() / 3
                && hasAllFrom(wantedFrom) && entries.numberInKey(keyed.suffixBytes) >= wantedFrom;
    }

    private boolean isWasteful() {
        return waste() > entries.bytes() / 4;
    }

    /// Frees memory by compacting, and by evicting the oldest entries up to the first one that must stay.
    synchronized void shrink(long wantedBytes) {
        detachRanges();
        long target = entries.bytes() - wantedBytes;
        if (isWasteful()) compact();
        while (entries.bytes() > target && entries.first() != NOWHERE) {
            int first = entries.first();
            entries.look(first);
            if (isKept()) break;
            if (first == firstDirty) firstDirty = entries.next();
            if (!entries.isGone()) {
                evict();
                entries.look(first);
            }
            entries.giveBack();
        }
        reportSize();
    }

    /// Evicts the current entry, and records that the cache is no longer complete for its time or its session key.
    private void evict() {
        boolean isLoss = keyed != Keyed.PLAIN && entries.hasValue();
        if (isLoss) unknownUntil = Math.max(unknownUntil, entries.numberInKey(keyed.suffixBytes));
        byte[] session = isLoss && keyed == Keyed.SESSIONS ? entries.key() : null;
        remove();
        if (session != null && entries.find(SessionKey.ofAll(session, session.length - keyed.suffixBytes))) remove();
    }

    /// Flushes all dirty entries in the order of their last update. Downstream processing may add new dirty entries.
    ///
    /// @return false if there was nothing to flush
    boolean flush() {
        int at;
        int until;
        synchronized (this) {
            // Changes that cancel out leave nothing to flush.
            if (isFlushed()) heldOffsets.clear();
            if (isFlushing || firstDirty == NOWHERE) return false;
            isFlushing = true;
            at = firstDirty;
            until = entries.last();
        }
        try {
            for (; at != until; at = firstDirty) drain(at);
            drain(until);
            if (dirtyCount == 0) heldOffsets.flushed();
        } finally {
            synchronized (this) {
                isFlushing = false;
                reportSize();
            }
        }
        return true;
    }

    /// Flushes one entry if it is dirty, and advances [#firstDirty] to the next entry.
    private void drain(int at) {
        Bytes key;
        byte[] value;
        Below before;
        RecordContext origin;
        synchronized (this) {
            entries.look(at);
            firstDirty = entries.next();
            if (!isDirty()) return;
            key = Bytes.wrap(entries.key());
            value = entries.value();
            before = below();
            origin = origins.read(entries.page(), entries.noteAt());
            dirtyCount--;
            staleNotes += entries.noteLength();
            entries.marks((value == null ? Below.UNKNOWN : Below.PRESENT).ordinal() << BELOW_SHIFT);
        }
        drain.drained(key, value, origin, before);
        if (value == null) {
            synchronized (this) {
                detachRanges();
                entries.look(at);
                if (!entries.isGone()) remove();
            }
        }
    }

    /// The sessions of a key, deleted ones too, by their end and start.
    synchronized List<Session> sessions(Bytes key) {
        if (CommittedReads.areRequested()) return List.of();
        List<Session> found = new ArrayList<>(2);
        for (boolean isFirst = true; entries.findRelative(key.get(), isFirst); isFirst = false) {
            found.add(new Session(entries.numberInKey(Long.BYTES), entries.numberInKey(SessionKey.SUFFIX_BYTES),
                    entries.value(), (entries.marks() & COPY) != 0));
        }
        if (found.size() > 1) {
            found.sort((one, other) -> one.end != other.end ? Long.compare(one.end, other.end)
                    : Long.compare(one.start, other.start));
        }
        return found;
    }

    /// Returns the written entries whose keys match, unsorted. The value of a deleted key is null.
    synchronized List<KeyValue<byte[], byte[]>> changes(Predicate<byte[]> wanted) {
        if (CommittedReads.areRequested()) return List.of();
        List<KeyValue<byte[], byte[]>> found = new ArrayList<>();
        for (int at = entries.first(); at != NOWHERE; at = entries.next()) {
            entries.look(at);
            if (entries.isGone() || (entries.marks() & COPY) != 0) continue;
            byte[] key = entries.key();
            if (wanted.test(key)) found.add(new KeyValue<>(key, entries.value()));
        }
        return found;
    }

    /// Iterates over the written entries in a key range. The value of a deleted key is null.
    ///
    /// Open this before the inner store's iterator, or an entry that is flushed in between may appear in neither.
    ///
    /// @param from inclusive; null for no lower bound
    /// @param to null for no upper bound
    synchronized InOrder range(Bytes from, Bytes to, boolean toIncluded, boolean backwards) {
        if (CommittedReads.areRequested()) return new InOrder(new SortedKeys().walk(null, null, true, false));
        if (sorted == null) {
            sorted = new SortedKeys();
            for (int at = entries.first(); at != NOWHERE; at = entries.next()) {
                entries.look(at);
                if (!entries.isGone() && isListed()) sorted.add(Bytes.wrap(entries.key()));
            }
        }
        InOrder range = new InOrder(sorted.walk(from, to, toIncluded, backwards));
        ranges.add(range);
        return range;
    }

    /// Makes open iterators copy their remaining entries before any are evicted, because the inner store's iterators do
    /// not see entries that were flushed after they were opened. This moves the cursor of `entries`.
    private void detachRanges() {
        if (ranges.isEmpty()) return;
        for (InOrder each : ranges) each.readUpTo(Integer.MAX_VALUE);
        ranges.clear();
    }

    /// A range iterator that reads entries lazily, because most ranges are read for a few entries only.
    final class InOrder implements Iterator<KeyValue<Bytes, byte[]>>, AutoCloseable {
        private final Deque<KeyValue<Bytes, byte[]>> read = new ArrayDeque<>(1);
        private final SortedKeys.Walk keys;

        private InOrder(SortedKeys.Walk keys) {
            this.keys = keys;
        }

        /// Reads ahead until `count` entries are buffered or the range ends.
        private void readUpTo(int count) {
            while (read.size() < count && keys.take() instanceof Bytes key) {
                boolean isChange = entries.find(key.get()) && (entries.marks() & COPY) == 0;
                if (isChange) read.add(new KeyValue<>(key, entries.value()));
            }
        }

        @Override
        public boolean hasNext() {
            synchronized (CachedEntries.this) {
                readUpTo(1);
                return !read.isEmpty();
            }
        }

        @Override
        public KeyValue<Bytes, byte[]> next() {
            synchronized (CachedEntries.this) {
                if (!hasNext()) throw new NoSuchElementException();
                return read.remove();
            }
        }

        @Override
        public void close() {
            synchronized (CachedEntries.this) {
                ranges.remove(this);
                keys.close();
            }
        }
    }

    synchronized void clear() {
        assert !isFlushing : "a store is closed by what its cache lets go on";
        detachRanges();
        entries.clear();
        heldOffsets.clear();
        progress = new StorePosition();
        sorted = null;
        firstDirty = NOWHERE;
        staleNotes = 0;
        dirtyCount = 0;
        unknownUntil = Long.MAX_VALUE;
        reportSize();
    }
}
