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
final class TxnIndex {
    static final int ENTRY_BYTES = 34;
    private static final short VERSION = 0;
    /// So many entries are read at a time: about a page.
    private static final int PAGE_ENTRIES = 120;

    final Handle handle;
    private boolean exists;
    private int stored;
    private final List<AbortedTransaction> waiting = new ArrayList<>(0);
    /// Last offset of the newest, so that readers at the end need no look into the file; -1 if it is not known.
    private long newest = -1;

    TxnIndex(Workbench bench, Handle handle, boolean exists) {
        this.handle = handle;
        this.exists = exists;
        if (exists) stored = (int) (bench.reading(handle).size() / ENTRY_BYTES);
    }

    boolean isEmpty() {
        return stored == 0 && waiting.isEmpty();
    }

    boolean exists() {
        return exists;
    }

    void append(Workbench bench, AbortedTransaction aborted) {
        waiting.add(aborted);
        newest = aborted.lastOffset();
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
        stored += waiting.size();
        waiting.clear();
        return true;
    }

    /// Adds to `into` what overlaps `[offset, upTo)`. It reads only the entries from `offset` to where all below
    /// `upTo` was decided, because it runs on an event loop for every fetch.
    ///
    /// @param countMax it stops once `into` has so many
    /// @return true if it has stopped, or if later segments cannot hold more
    boolean collect(Workbench bench, long offset, long upTo, int countMax, List<AbortedTransaction> into) {
        if (newest >= 0 && newest < offset) return false;
        List<AbortedTransaction> page = new ArrayList<>();
        for (int at = pageOf(bench, offset); at < stored; at += PAGE_ENTRIES) {
            page.clear();
            boolean isSound = decode(read(bench, at, Math.min(PAGE_ENTRIES, stored - at)), page);
            if (at + page.size() == stored && waiting.isEmpty()) newest = page.getLast().lastOffset();
            if (collect(page, offset, upTo, countMax, into)) return true;
            if (!isSound) throw corrupt();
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

    /// An entry at most a page before the first whose marker is at `offset` or later.
    private int pageOf(Workbench bench, long offset) {
        int low = 0;
        int high = stored;
        while (high - low > PAGE_ENTRIES) {
            int middle = (low + high) >>> 1;
            if (entry(bench, middle) instanceof AbortedTransaction it && it.lastOffset() < offset) low = middle + 1;
            else high = middle;
        }
        return low;
    }

    /// @return null if it is corrupt
    private AbortedTransaction entry(Workbench bench, int i) {
        List<AbortedTransaction> one = new ArrayList<>(1);
        decode(read(bench, i, 1), one);
        return one.isEmpty() ? null : one.getFirst();
    }

    private DiskFault corrupt() {
        return new DiskFault(DiskFault.Kind.ROTTEN, handle.path + " has an invalid entry. To rebuild it, stop the"
            + " broker, delete " + CleanMarker.PATH.name() + " from the log directory, and start it again.", null);
    }

    private ByteBuffer read(Workbench bench, int first, int count) {
        ByteBuffer bytes = ByteBuffer.allocate(count * ENTRY_BYTES);
        bench.reading(handle).read((long) first * ENTRY_BYTES, bytes);
        return bytes.flip();
    }

    List<AbortedTransaction> all(Workbench bench) {
        if (isEmpty()) return List.of();
        List<AbortedTransaction> all = new ArrayList<>(stored + waiting.size());
        if (stored > 0 && !decode(read(bench, 0, stored), all)) throw corrupt();
        all.addAll(waiting);
        return all;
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

    /// Drops transactions whose marker is at `offset` or later. A corrupt entry stays, unless the offset is 0, because
    /// it may stand for an earlier marker.
    void truncateTo(Workbench bench, long offset) {
        waiting.removeIf(aborted -> aborted.lastOffset() >= offset);
        newest = -1;
        int keep = offset == 0 ? 0 : stored;
        while (keep > 0 && entry(bench, keep - 1) instanceof AbortedTransaction it && it.lastOffset() >= offset) keep--;
        if (keep == stored) return;
        bench.writing(handle).truncate((long) keep * ENTRY_BYTES);
        stored = keep;
    }
}
