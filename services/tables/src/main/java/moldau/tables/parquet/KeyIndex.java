package moldau.tables.parquet;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/// A local file that tells where a data file has each key. A lookup reads only the blocks that may have its keys.
///
/// ```
/// run*
///   entry*  int keySize, int position, int partition, long timestamp, key
///   slot*   int hash, int where the entry begins in the run; in ascending order
/// ```
final class KeyIndex {
    /// Stands for a row without a timestamp.
    static final long NO_TIME = Long.MIN_VALUE;

    private static final int ENTRY_BYTES = 3 * Integer.BYTES + Long.BYTES;
    private static final int BLOCK_SLOTS = 512;
    /// The slots of a run are sorted on the heap.
    private static final int RUN_SLOTS_MAX = 2 << 20;
    private static final int RUN_BYTES_MAX = 1 << 30;

    private final Path path;
    private final List<Run> runs;

    /// @param firstSlots of each block
    private record Run(long entriesAt, long slotsAt, int slots, long[] firstSlots) {}

    /// A row that has the key of a probe, and may be deleted.
    interface Finds {
        void found(int probe, int position, int partition, long time);
    }

    /// Keys to look up, in the order of their hashes.
    static final class Probes {
        private final List<byte[]> keys;
        private final long[] slots;

        Probes(List<byte[]> keys) {
            this.keys = keys;
            slots = new long[keys.size()];
            Arrays.setAll(slots, i -> slot(keys.get(i), i));
            Arrays.sort(slots);
        }
    }

    /// Takes the rows of a data file.
    static final class Writer implements AutoCloseable {
        private final Path path;
        private final DataOutputStream out;
        private final List<Run> runs = new ArrayList<>();
        private long[] slots = new long[BLOCK_SLOTS];
        private int count;
        private long runAt;
        private int runBytes;

        Writer(Path path) throws IOException {
            this.path = path;
            this.out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(path), 1 << 16));
        }

        void add(byte[] key, int position, int partition, long time) throws IOException {
            if (count == slots.length) slots = Arrays.copyOf(slots, 2 * count);
            slots[count++] = slot(key, runBytes);
            out.write(ByteBuffer.allocate(ENTRY_BYTES + key.length).putInt(key.length).putInt(position)
                    .putInt(partition).putLong(time).put(key).array());
            runBytes += ENTRY_BYTES + key.length;
            if (count == RUN_SLOTS_MAX || runBytes >= RUN_BYTES_MAX) endRun();
        }

        private void endRun() throws IOException {
            Arrays.sort(slots, 0, count);
            for (int i = 0; i < count; i++) out.writeLong(slots[i]);
            var firstSlots = new long[Math.ceilDiv(count, BLOCK_SLOTS)];
            Arrays.setAll(firstSlots, block -> slots[block * BLOCK_SLOTS]);
            runs.add(new Run(runAt, runAt + runBytes, count, firstSlots));
            runAt += runBytes + (long) count * Long.BYTES;
            runBytes = 0;
            count = 0;
        }

        KeyIndex finish() throws IOException {
            if (count > 0) endRun();
            out.flush();
            return new KeyIndex(path, runs);
        }

        @Override
        public void close() throws IOException {
            out.close();
        }
    }

    private KeyIndex(Path path, List<Run> runs) {
        this.path = path;
        this.runs = runs;
    }

    Path path() {
        return path;
    }

    private static long slot(byte[] key, int number) {
        var hash = new CRC32C();
        hash.update(key);
        return hash.getValue() << Integer.SIZE | number;
    }

    void find(Probes probes, Finds finds) throws IOException {
        try (FileChannel file = FileChannel.open(path)) {
            for (Run each : runs) new Search(file, each).find(probes, finds);
        }
    }

    /// One pass over a run, which only moves forwards.
    private static final class Search {
        private final FileChannel file;
        private final Run run;
        private final ByteBuffer bytes = ByteBuffer.allocate(BLOCK_SLOTS * Long.BYTES);
        private final long[] block = new long[BLOCK_SLOTS];
        private int loaded = -1;

        Search(FileChannel file, Run run) {
            this.file = file;
            this.run = run;
        }

        void find(Probes probes, Finds finds) throws IOException {
            int at = 0;
            for (long probe : probes.slots) {
                long least = probe >> Integer.SIZE << Integer.SIZE;
                int nextBlock = at / BLOCK_SLOTS + 1;
                while (nextBlock < run.firstSlots.length && run.firstSlots[nextBlock] < least) {
                    at = nextBlock++ * BLOCK_SLOTS;
                }
                while (at < run.slots && slot(at) < least) at++;
                for (int each = at; each < run.slots && (slot(each) ^ least) >>> Integer.SIZE == 0; each++) {
                    compare((int) slot(each), (int) probe, probes.keys.get((int) probe), finds);
                }
            }
        }

        private long slot(int index) throws IOException {
            if (index / BLOCK_SLOTS != loaded) {
                loaded = index / BLOCK_SLOTS;
                int count = Math.min(BLOCK_SLOTS, run.slots - loaded * BLOCK_SLOTS);
                read(bytes.clear().limit(count * Long.BYTES), run.slotsAt + (long) loaded * bytes.capacity())
                        .asLongBuffer().get(block, 0, count);
            }
            return block[index % BLOCK_SLOTS];
        }

        private void compare(int entryAt, int probe, byte[] key, Finds finds) throws IOException {
            long from = run.entriesAt + entryAt;
            if (from + ENTRY_BYTES + key.length > run.slotsAt) return;
            ByteBuffer entry = read(ByteBuffer.allocate(ENTRY_BYTES + key.length), from);
            boolean isSame = entry.getInt() == key.length
                    && Arrays.equals(entry.array(), ENTRY_BYTES, entry.limit(), key, 0, key.length);
            if (isSame) finds.found(probe, entry.getInt(), entry.getInt(), entry.getLong());
        }

        private ByteBuffer read(ByteBuffer into, long position) throws IOException {
            while (into.hasRemaining()) {
                if (file.read(into, position + into.position()) < 0) {
                    throw new EOFException("an index of keys is cut off");
                }
            }
            return into.flip();
        }
    }
}
