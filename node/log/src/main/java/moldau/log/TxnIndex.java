package moldau.log;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import moldau.base.Disk;
import moldau.base.fault.DiskFault;

/// Aborted transactions of a segment, `<base>.txnindex`; no file before the first (KIP-98).
///
/// ```text
///    0   2  version, 0
///    2   8  producer id
///   10   8  first offset
///   18   8  last offset: of the marker
///   26   8  last stable offset when the marker was written
/// ```
///
/// In order of the last offset. Unlike the other indexes it is not a hint: without it readers of
/// committed data would see aborted records. So what a full disk refuses stays in memory and is
/// tried again, and whoever needs an entry that is corrupt gets a `DiskFault` of kind ROTTEN.
///
/// The format has no checksum. So one is kept in memory for each page, and that of the whole file in the [Seal].
final class TxnIndex {
    static final int ENTRY_BYTES = 34;
    private static final short VERSION = 0;
    /// So many entries are read at a time: about a page.
    private static final int PAGE_ENTRIES = 120;
    private static final long ODD_MULTIPLIER = 0x9E3779B97F4A7C15L;

    final Handle handle;
    private boolean exists;
    private int stored;
    private final List<AbortedTransaction> waiting = new ArrayList<>(0);
    private final List<Page> pages = new ArrayList<>(1);
    /// A [#view] sets it too, from another thread.
    private volatile boolean isCorrupt;
    /// Rises before entries leave the file, so that a view does not take that for corruption.
    private volatile int removals;
    /// Null unless this is a view.
    private TxnIndex original;

    /// @param lastOffset of its last entry, so that a reader finds its page without a look into the file
    private record Page(long lastOffset, long checksum) {}

    /// Reads all of a file that exists.
    TxnIndex(Workbench bench, Handle handle, boolean exists) {
        this.handle = handle;
        this.exists = exists;
        if (exists) load(bench, Math.ceilDiv(bench.reading(handle).size(), ENTRY_BYTES));
    }

    /// The index as it would be if its file ended after `count` entries.
    TxnIndex firstEntries(Workbench bench, int count) {
        var first = new TxnIndex(bench, handle, false);
        first.exists = exists;
        first.load(bench, count);
        return first;
    }

    private void load(Workbench bench, long count) {
        while (!isCorrupt && stored < count) {
            int wanted = (int) Math.min(PAGE_ENTRIES, count - stored);
            List<AbortedTransaction> page = new ArrayList<>();
            isCorrupt = !decode(read(bench, stored, wanted), page) || page.isEmpty();
            page.forEach(this::count);
        }
    }

    /// The index as it is now, to be read off the event loop.
    TxnIndex view() {
        var view = new TxnIndex(null, new Handle(handle.path), false);
        view.original = this;
        view.removals = removals;
        view.isCorrupt = isCorrupt;
        view.stored = stored;
        view.pages.addAll(pages);
        view.waiting.addAll(waiting);
        return view;
    }

    /// The file is about to be cut or renamed.
    void outdateViews() {
        removals++;
    }

    /// Takes note of the next entry of the file.
    private void count(AbortedTransaction entry) {
        long before = stored++ % PAGE_ENTRIES == 0 ? 0 : pages.removeLast().checksum;
        pages.add(new Page(entry.lastOffset(), mix(before, entry)));
    }

    private static long mix(long checksum, AbortedTransaction entry) {
        long first = mix(mix(checksum, entry.producerId()), entry.firstOffset());
        return mix(mix(first, entry.lastOffset()), entry.lastStableOffset());
    }

    /// Unlike the JDK's CRC it can go on from a stored value. Each step is reversible, so one wrong field always shows.
    private static long mix(long checksum, long value) {
        return Long.rotateLeft((checksum + value) * ODD_MULTIPLIER, Integer.SIZE);
    }

    /// Of the entries that were written; 0 for none. That of a corrupt index matches no file.
    long checksum() {
        long checksum = isCorrupt ? 1 : 0;
        for (Page each : pages) checksum = mix(checksum, each.checksum);
        return checksum;
    }

    /// Whether the file was found to differ from what was written.
    boolean isCorrupt() {
        return isCorrupt;
    }

    int storedCount() {
        return stored;
    }

    boolean isEmpty() {
        return stored == 0 && waiting.isEmpty();
    }

    void append(Workbench bench, AbortedTransaction aborted) {
        waiting.add(aborted);
        store(bench);
    }

    /// Tries to write what waits.
    ///
    /// @return false if the disk is full
    boolean store(Workbench bench) {
        if (waiting.isEmpty()) return true;
        try {
            Disk.File file = bench.writing(handle);
            exists = true;
            file.write((long) stored * ENTRY_BYTES, encode(waiting));
        } catch (DiskFault fault) {
            if (fault.kind() == DiskFault.Kind.FULL) return false;
            throw fault;
        }
        waiting.forEach(this::count);
        waiting.clear();
        return true;
    }

    /// Adds to `into` what overlaps `[offset, upTo)`. It reads only the entries from `offset` to where all below
    /// `upTo` was decided, because it runs on an event loop for every fetch.
    ///
    /// @param countMax it stops once `into` has so many
    /// @return true if it has stopped, or if later segments cannot hold more
    boolean collect(Workbench bench, long offset, long upTo, int countMax, List<AbortedTransaction> into) {
        if (isCorrupt) throw corrupt();
        for (int i = pageOf(offset); i < pages.size(); i++) {
            List<AbortedTransaction> page = page(bench, i);
            if (isCorrupt) throw corrupt();
            if (collect(page, offset, upTo, countMax, into)) return true;
        }
        return collect(waiting, offset, upTo, countMax, into);
    }

    private static boolean collect(
            List<AbortedTransaction> from, long offset, long upTo, int countMax, List<AbortedTransaction> into) {
        for (AbortedTransaction aborted : from) {
            if (aborted.lastOffset() >= offset && aborted.firstOffset() < upTo) into.add(aborted);
            if (aborted.lastStableOffset() >= upTo || into.size() >= countMax) return true;
        }
        return false;
    }

    /// The first page with a marker at `offset` or later; the number of pages if there is none.
    private int pageOf(long offset) {
        int low = 0;
        int high = pages.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (pages.get(middle).lastOffset < offset) low = middle + 1;
            else high = middle;
        }
        return low;
    }

    /// Reads a page. Its entries count only if the index is not [#isCorrupt] afterwards.
    private List<AbortedTransaction> page(Workbench bench, int i) {
        List<AbortedTransaction> page = new ArrayList<>();
        try {
            decode(read(bench, i * PAGE_ENTRIES, Math.min(PAGE_ENTRIES, stored - i * PAGE_ENTRIES)), page);
        } catch (DiskFault fault) {
            if (fault.kind() != DiskFault.Kind.MISSING || !bench.disk.exists(handle.path.parent())) throw fault;
        }
        long checksum = 0;
        for (AbortedTransaction each : page) checksum = mix(checksum, each);
        if (checksum != pages.get(i).checksum) markCorrupt();
        return page;
    }

    private void markCorrupt() {
        if (original != null && original.removals != removals) {
            throw new DiskFault(DiskFault.Kind.MISSING, handle.path + " has changed while it was read", null);
        }
        isCorrupt = true;
        if (original != null) original.isCorrupt = true;
    }

    private DiskFault corrupt() {
        return new DiskFault(DiskFault.Kind.ROTTEN, handle.path + " does not match its checksum", null);
    }

    private ByteBuffer read(Workbench bench, int first, int count) {
        ByteBuffer bytes = ByteBuffer.allocate(count * ENTRY_BYTES);
        bench.reading(handle).read((long) first * ENTRY_BYTES, bytes);
        return bytes.flip();
    }

    static ByteBuffer encode(List<AbortedTransaction> all) {
        ByteBuffer bytes = ByteBuffer.allocate(all.size() * ENTRY_BYTES);
        for (AbortedTransaction aborted : all) {
            bytes.putShort(VERSION).putLong(aborted.producerId()).putLong(aborted.firstOffset())
                    .putLong(aborted.lastOffset()).putLong(aborted.lastStableOffset());
        }
        return bytes.flip();
    }

    /// Reads entries as long as they are well-formed.
    ///
    /// @return false if something else follows
    static boolean decode(ByteBuffer bytes, List<AbortedTransaction> into) {
        long lastBefore = -1;
        while (bytes.remaining() >= ENTRY_BYTES) {
            short version = bytes.getShort();
            var aborted = new AbortedTransaction(
                bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong());
            boolean ordered = aborted.firstOffset() >= 0
                && aborted.lastOffset() >= aborted.firstOffset()
                && aborted.lastOffset() > lastBefore;
            boolean isZeroed = aborted.lastOffset() == 0 && aborted.lastStableOffset() == 0;
            if (version != VERSION || !ordered || isZeroed) return false;
            lastBefore = aborted.lastOffset();
            into.add(aborted);
        }
        return !bytes.hasRemaining();
    }

    /// Whether the whole file is well-formed and lies within `[baseOffset, endOffset)`.
    boolean isPlausible(Workbench bench, long baseOffset, long endOffset) {
        if (!exists) return true;
        long size = bench.reading(handle).size();
        if (size % ENTRY_BYTES != 0) return false;
        List<AbortedTransaction> all = new ArrayList<>(stored);
        decode(read(bench, 0, stored), all);
        if (all.size() != size / ENTRY_BYTES) return false;
        return all.isEmpty()
            || all.getFirst().lastOffset() >= baseOffset && all.getLast().lastOffset() < endOffset;
    }

    /// Drops transactions whose marker is at `offset` or later. A corrupt index stays corrupt, unless the offset is 0.
    void truncateTo(Workbench bench, long offset) {
        waiting.removeIf(aborted -> aborted.lastOffset() >= offset);
        int first = pageOf(offset);
        if (first == pages.size() && !(offset == 0 && isCorrupt)) return;
        List<AbortedTransaction> kept = offset == 0 ? List.of() : page(bench, first);
        isCorrupt &= offset > 0;
        if (isCorrupt) return;
        outdateViews();
        pages.subList(first, pages.size()).clear();
        stored = first * PAGE_ENTRIES;
        for (AbortedTransaction each : kept) if (each.lastOffset() < offset) count(each);
        bench.writing(handle).truncate((long) stored * ENTRY_BYTES);
    }
}
