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

/// The entries of one store in a [Cache]: the last value of each key that was written, until it goes on and for as
/// long as there is room after that, and copies of what was read. The oldest go first.
///
/// The task's thread writes; any may read. The monitor guards the entries, and is not held while one goes on.
final class CachedEntries {
    /// What [#read] gives for a key of which nothing is known.
    static final byte[] UNKNOWN = {};

    /// What an entry takes in the order of keys, roughly.
    private static final int SORTED_BYTES = 104;
    /// Less waste is not worth compacting for while there is room.
    private static final int WASTE_BYTES_MIN = 64 << 10;
    /// Marks. The change waits to go on, and its note is its origin.
    private static final int DIRTY = 1;
    /// It was only looked at, and not changed since.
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
    /// Null until somebody asks for a range: most stores are never asked for one.
    private SortedKeys sorted;
    /// Those that read from the cache still. A program may never close them.
    private final Set<InOrder> ranges = Collections.newSetFromMap(new WeakHashMap<>());
    /// No entry before it is dirty.
    private int firstDirty = NOWHERE;
    /// Notes of entries that have gone on.
    private long staleNotes;
    /// All that the store below has of later times is here, too.
    private long unknownUntil = Long.MAX_VALUE;
    /// The earliest time that was last asked for.
    private long wantedFrom = Long.MAX_VALUE;
    private int dirtyCount;
    /// What the cache was last told.
    private long bytes;
    /// Entries keep their positions meanwhile.
    private boolean isFlushing;

    /// What keys are.
    enum Keyed {
        PLAIN(0),
        WINDOWS(WindowKey.SUFFIX_BYTES),
        SESSIONS(SessionKey.SUFFIX_BYTES);

        /// The suffix begins with the time by which the store below keeps the entry.
        private final int suffixBytes;

        Keyed(int suffixBytes) {
            this.suffixBytes = suffixBytes;
        }
    }

    /// Takes entries that go on.
    interface Drain {
        /// @param value null deletes
        /// @param origin borrowed until this returns
        /// @param below whether the store below has the key
        void drained(Bytes key, byte[] value, RecordContext origin, Below below);
    }

    /// Whether the store below has a key, as far as the cache knows.
    enum Below {
        UNKNOWN,
        ABSENT,
        PRESENT
    }

    /// One of a key's sessions.
    ///
    /// @param value null if it was deleted
    record Session(long start, long end, byte[] value, boolean isCopy) {}

    /// @param latestBelow a time after which the store below has nothing; the largest number if that is not known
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

    /// @return null if the store has nothing for the key; [#UNKNOWN] if the store below has to be asked
    synchronized byte[] read(Bytes key) {
        if (CommittedReads.areAsked()) return UNKNOWN;
        boolean isHere = entries.find(key.get());
        meters.cacheRead(isHere);
        if (isHere) return entries.value();
        if (keyed == Keyed.PLAIN) return UNKNOWN;
        return answersFrom(Longs.at(key.get(), key.get().length - keyed.suffixBytes)) ? null : UNKNOWN;
    }

    /// Returns the position of the changes that it has taken, which the store below may not have yet.
    synchronized Position position() {
        return CommittedReads.areAsked() ? Position.emptyPosition() : progress.position();
    }

    synchronized boolean isFlushed() {
        return dirtyCount == 0 && !isFlushing;
    }

    /// As [#hasAllFrom], for one who is likely to ask for that time again.
    synchronized boolean answersFrom(long time) {
        wantedFrom = time;
        return hasAllFrom(time);
    }

    /// Whether all is here that the store has of this time and later. So it mostly is for the times that records
    /// have, and a new window costs no look at the disk.
    synchronized boolean hasAllFrom(long time) {
        return time > unknownUntil;
    }

    /// Holds a change back.
    ///
    /// @param below of a key that has no entry yet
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
            settle();
        }
        while (!makeRoom(this) && flush()) {
            // What has gone on can be given up.
        }
    }

    private boolean makeRoom(CachedEntries writer) {
        while (entries.isCrowded() && canShrink()) shrink(WASTE_BYTES_MIN);
        return cache.makeRoom(writer) && !entries.isCrowded();
    }

    /// Whether there is room for copies. It is made without letting any change go on.
    boolean takesCopies() {
        return !cache.isOff() && makeRoom(null);
    }

    /// Keeps what the store below has, in place of an earlier copy but of no change.
    ///
    /// @param value null if it has nothing
    synchronized void copy(Bytes key, byte[] value) {
        boolean isHere = entries.find(key.get());
        if (isHere && (entries.marks() & COPY) == 0) return;
        set(key, isHere, value, 0, COPY | (value == null ? Below.ABSENT : Below.PRESENT).ordinal() << BELOW_SHIFT);
        settle();
    }

    private void set(Bytes key, boolean isHere, byte[] value, int noteLength, int marks) {
        if (sorted != null && !(isHere && isListed()) && isListed(marks, value != null)) {
            sorted.add(Bytes.wrap(key.get().clone()));
        }
        if (isHere) {
            uncount();
        } else if (entries.count() == 0) {
            // While there is no entry the store may be changed behind the cache, as when it is restored.
            unknownUntil = latestBelow.getAsLong();
        }
        entries.put(key.get(), value, origins.written(), noteLength, marks, !isFlushing);
    }

    private boolean isListed() {
        return isListed(entries.marks(), entries.hasValue());
    }

    /// A key that was looked up in vain is not among the sorted keys, or an open range would show it once it is put.
    private static boolean isListed(int marks, boolean hasValue) {
        return hasValue || (marks & COPY) == 0;
    }

    private Below below() {
        return BELOWS[entries.marks() >> BELOW_SHIFT];
    }

    private boolean isDirty() {
        return !entries.isGone() && (entries.marks() & DIRTY) != 0;
    }

    /// The entry in hand is about to be waste as a whole.
    private void uncount() {
        if (isDirty()) dirtyCount--;
        else staleNotes -= entries.noteLength();
    }

    /// Forgets a key that nobody below has heard of.
    ///
    /// @return false if it has to be deleted below
    synchronized boolean drop(Bytes key) {
        if (!entries.find(key.get()) || below() != Below.ABSENT) return false;
        remove();
        context.advance(progress);
        settle();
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

    private void settle() {
        long now = entries.bytes() + (sorted == null ? 0 : (long) entries.count() * SORTED_BYTES);
        if (bytes == 0 && now > 0) cache.join(this);
        if (bytes > 0 && now == 0) cache.leave(this);
        cache.add(now - bytes);
        bytes = now;
    }

    long bytes() {
        return bytes;
    }

    /// Whether it can give something up without letting a change go on.
    synchronized boolean canShrink() {
        if (isFlushing || entries.first() == NOWHERE) return false;
        entries.look(entries.first());
        return !isKept() || isWasteful();
    }

    /// Whether the entry in hand is to stay until changes have gone on. These are much smaller then, and to let them
    /// go early costs less than to look at the disk for each record from now on.
    private boolean isKept() {
        return isDirty() || !entries.isGone() && keyed != Keyed.PLAIN && dirtyCount > entries.count() / 3
                && hasAllFrom(wantedFrom) && entries.numberInKey(keyed.suffixBytes) >= wantedFrom;
    }

    private boolean isWasteful() {
        return waste() > entries.bytes() / 4;
    }

    /// Gives up waste, or else the oldest entries up to the first change that waits.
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
        settle();
    }

    /// What goes for want of room is known only below from now on.
    private void evict() {
        boolean isLoss = keyed != Keyed.PLAIN && entries.hasValue();
        if (isLoss) unknownUntil = Math.max(unknownUntil, entries.numberInKey(keyed.suffixBytes));
        byte[] session = isLoss && keyed == Keyed.SESSIONS ? entries.key() : null;
        remove();
        if (session != null && entries.find(SessionKey.ofAll(session, session.length - keyed.suffixBytes))) remove();
    }

    /// Lets all changes go on, by their last update. What they cause may be held back anew.
    ///
    /// @return false if there were none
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
                settle();
            }
        }
        return true;
    }

    /// Lets an entry go on if it is dirty; [#firstDirty] is the next then.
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
        if (CommittedReads.areAsked()) return List.of();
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

    /// Changes whose keys are wanted, in no order. The value of a deleted key is null.
    synchronized List<KeyValue<byte[], byte[]>> changes(Predicate<byte[]> wanted) {
        if (CommittedReads.areAsked()) return List.of();
        List<KeyValue<byte[], byte[]>> found = new ArrayList<>();
        for (int at = entries.first(); at != NOWHERE; at = entries.next()) {
            entries.look(at);
            if (entries.isGone() || (entries.marks() & COPY) != 0) continue;
            byte[] key = entries.key();
            if (wanted.test(key)) found.add(new KeyValue<>(key, entries.value()));
        }
        return found;
    }

    /// Changes between both keys. The value of a deleted key is null.
    ///
    /// Open it before the iterator of the store below, or a change that goes on between the two is in neither.
    ///
    /// @param from included; null is no bound
    /// @param to null is no bound
    synchronized InOrder range(Bytes from, Bytes to, boolean toIncluded, boolean backwards) {
        if (CommittedReads.areAsked()) return new InOrder(new SortedKeys().walk(null, null, true, false));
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

    /// Has the open ranges copy what they have yet to show, before entries leave the cache. The iterators of the store
    /// below do not have what went on after they were opened. It changes the entry in hand.
    private void detachRanges() {
        if (ranges.isEmpty()) return;
        for (InOrder each : ranges) each.readUpTo(Integer.MAX_VALUE);
        ranges.clear();
    }

    /// Reads entries as it comes to them, because most ranges are read for a few entries only.
    final class InOrder implements Iterator<KeyValue<Bytes, byte[]>>, AutoCloseable {
        private final Deque<KeyValue<Bytes, byte[]>> read = new ArrayDeque<>(1);
        private final SortedKeys.Walk keys;

        private InOrder(SortedKeys.Walk keys) {
            this.keys = keys;
        }

        /// Reads on until so many changes are at hand, or the range ends.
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
        settle();
    }
}
