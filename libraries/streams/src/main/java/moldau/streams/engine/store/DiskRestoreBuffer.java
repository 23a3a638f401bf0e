package moldau.streams.engine.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import moldau.streams.KeyValue;
import org.rocksdb.EnvOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileWriter;

/// Buffers restored entries until there are enough for an SST file. Sorting them here and ingesting the file is cheaper
/// than inserting them into RocksDB one by one.
final class DiskRestoreBuffer {
    /// A restore batch with at least this many entries suggests that more will follow.
    private static final int MANY = 2_000;
    private static final int ENTRIES_MAX = 500_000;
    /// Limits the file size regardless of the heap, because the thread's running tasks wait while a file is written.
    private static final long FILE_BYTES_MAX = 64 << 20;
    /// A power of two above the maximum number of buffered entries. Sorting packs an entry's index into the bits below
    /// it.
    private static final long PLACES = 1 << 20;
    /// The heap overhead of an entry, in addition to its key and value.
    private static final int ENTRY_BYTES = 96;
    /// The limit for all restore buffers of the process together, because all stores may be restored at the same time.
    private static final long BYTES_MAX = Runtime.getRuntime().maxMemory() / 8;
    private static final Comparator<KeyValue<byte[], byte[]>> BY_KEY =
            (one, other) -> Arrays.compareUnsigned(one.key, other.key);

    private final long bytesMax;
    private List<KeyValue<byte[], byte[]>> entries = new ArrayList<>();
    private long bytes;
    private boolean wereMany;

    DiskRestoreBuffer(MemoryShares shares) {
        this.bytesMax = Math.min(BYTES_MAX, shares.restoring());
    }

    /// Buffers entries, and returns whether the buffer should now be written.
    boolean add(Collection<KeyValue<byte[], byte[]>> more) {
        if (entries.size() + more.size() > PLACES) throw new IllegalArgumentException(more.size() + " entries at once");
        long before = bytes;
        for (KeyValue<byte[], byte[]> each : more) {
            entries.add(each);
            bytes += ENTRY_BYTES + each.key.length + (each.value == null ? 0 : each.value.length);
        }
        long all = OpenDatabases.LOADING_BYTES.addAndGet(bytes - before);
        // One small batch may be only the end of a poll or of a fetch.
        boolean isEnding = more.size() < MANY && !wereMany;
        wereMany = more.size() >= MANY;
        return isEnding || entries.size() > ENTRIES_MAX || bytes > FILE_BYTES_MAX || all > bytesMax;
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /// Empties the buffer, and returns the last entry of each key in key order.
    List<KeyValue<byte[], byte[]>> take() {
        List<KeyValue<byte[], byte[]>> all = sorted(entries);
        List<KeyValue<byte[], byte[]>> last = new ArrayList<>(all.size());
        for (int i = 0; i < all.size(); i++) {
            boolean isLast = i + 1 == all.size() || !Arrays.equals(all.get(i).key, all.get(i + 1).key);
            if (isLast) last.add(all.get(i));
        }
        forget();
        return last;
    }

    /// Sorts by packing each key's first bytes after the common prefix and the entry's index into a `long`, which sorts
    /// many times faster than keys do. The few ties are then sorted by their whole keys.
    private static List<KeyValue<byte[], byte[]>> sorted(List<KeyValue<byte[], byte[]>> entries) {
        if (entries.size() < 2) return entries;
        if (entries.size() > PLACES) return entries.stream().sorted(BY_KEY).toList();
        int same = same(entries);
        long[] order = new long[entries.size()];
        for (int i = 0; i < order.length; i++) {
            order[i] = (bits(entries.get(i).key, same) & -PLACES | i) ^ Long.MIN_VALUE;
        }
        Arrays.sort(order);
        List<KeyValue<byte[], byte[]>> sorted = new ArrayList<>(order.length);
        int from = 0;
        for (int i = 0; i < order.length; i++) {
            if ((order[i] & -PLACES) != (order[from] & -PLACES)) {
                if (i - from > 1) sorted.subList(from, i).sort(BY_KEY);
                from = i;
            }
            sorted.add(entries.get((int) (order[i] & PLACES - 1)));
        }
        sorted.subList(from, sorted.size()).sort(BY_KEY);
        return sorted;
    }

    /// Returns the length of the prefix that all keys share.
    private static int same(List<KeyValue<byte[], byte[]>> entries) {
        byte[] first = entries.getFirst().key;
        int same = first.length;
        for (KeyValue<byte[], byte[]> each : entries) {
            int differs = Arrays.mismatch(first, 0, same, each.key, 0, Math.min(same, each.key.length));
            if (differs >= 0) same = differs;
        }
        return same;
    }

    private static long bits(byte[] key, int from) {
        long bits = 0;
        for (int i = from; i < from + 8; i++) bits = bits << 8 | (i < key.length ? key[i] & 0xFF : 0);
        return bits;
    }

    void forget() {
        entries = new ArrayList<>();
        OpenDatabases.LOADING_BYTES.addAndGet(-bytes);
        bytes = 0;
    }

    /// Whether there are enough entries to ingest them as an SST file.
    static boolean areMany(List<KeyValue<byte[], byte[]>> sorted) {
        return sorted.size() > MANY;
    }

    static void write(List<KeyValue<byte[], byte[]>> sorted, String file, Options options) throws RocksDBException {
        try (EnvOptions environment = new EnvOptions();
                SstFileWriter writer = new SstFileWriter(environment, options)) {
            writer.open(file);
            for (KeyValue<byte[], byte[]> each : sorted) {
                if (each.value == null) writer.delete(each.key);
                else writer.put(each.key, each.value);
            }
            writer.finish();
        }
    }
}
