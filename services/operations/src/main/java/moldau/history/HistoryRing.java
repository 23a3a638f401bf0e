package moldau.history;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// A ring buffer of [HistoryBlock]s in a region of a file. A block's time determines its position, so a new block
/// overwrites the oldest. One thread adds; any thread may read.
final class HistoryRing {
    private final Path file;
    private final long offset;
    private final long stepMs;
    private final int blocks;
    /// The block that is being filled. Reads use this copy, so its samples are visible even if writes to the disk fail.
    private HistoryBlock open;
    private int savedBytes;

    /// @param keptMs the minimum time for which samples are retained
    HistoryRing(Path file, long offset, long stepMs, long keptMs) {
        this.file = file;
        this.offset = offset;
        this.stepMs = stepMs;
        this.blocks = (int) Math.ceilDiv(keptMs, blockMs()) + 1;
    }

    /// Returns the file position at which this ring's region ends.
    long end() {
        return offset + (long) blocks * HistoryBlock.BYTES;
    }

    private long blockMs() {
        return stepMs * HistoryBlock.SLOTS;
    }

    private long place(long blockFromMs) {
        return offset + (long) Math.floorMod(blockFromMs / blockMs(), blocks) * HistoryBlock.BYTES;
    }

    /// @throws IOException if the sample could not be written. The write is retried with each further sample of its
    ///     block, and with the first of the next block.
    void add(HistorySample sample) throws IOException {
        long fromMs = sample.atMs() - sample.atMs() % blockMs();
        HistoryBlock block = open;
        if (block == null || block.fromMs() != fromMs) {
            try {
                if (block != null && savedBytes < block.length()) save(block);
            } catch (IOException _) {
                // The unsaved samples are lost, because only one block is kept in memory.
            }
            block = new HistoryBlock(fromMs, stepMs, bytes(fromMs), _ -> false, _ -> {});
            savedBytes = block.length();
        }
        synchronized (this) {
            open = block;
            block.add(sample);
        }
        save(block);
    }

    /// Writes the block's new bytes without an fsync, which could delay the logs. A power failure only leaves a gap in
    /// the history.
    private void save(HistoryBlock block) throws IOException {
        long place = place(block.fromMs());
        try (var out = new RandomAccessFile(file.toFile(), "rw")) {
            // Somebody may have deleted the file.
            if (out.length() < place + savedBytes) savedBytes = 0;
            out.seek(place + savedBytes);
            out.write(block.bytes(), savedBytes, block.length() - savedBytes);
            savedBytes = block.length();
        }
    }

    /// Gives `to` the samples that began in `[fromMs, toMs)`, the oldest first.
    void read(long fromMs, long toMs, Predicate<Measured> wanted, Consumer<HistorySample> to) {
        long firstMs = Math.max(Math.max(0, fromMs), toMs - blocks * blockMs());
        for (long at = firstMs - firstMs % blockMs(); at < toMs; at += blockMs()) {
            new HistoryBlock(at, stepMs, bytes(at), wanted, each -> {
                if (each.atMs() >= fromMs && each.atMs() < toMs) to.accept(each);
            });
        }
    }

    /// Returns a block's bytes. What cannot be read stays zero, like a block that was never written.
    private byte[] bytes(long blockFromMs) {
        synchronized (this) {
            if (open != null && open.fromMs() == blockFromMs) return open.bytes().clone();
        }
        byte[] found = new byte[HistoryBlock.BYTES];
        if (!Files.isRegularFile(file)) return found;
        try (var in = new RandomAccessFile(file.toFile(), "r")) {
            in.seek(place(blockFromMs));
            in.readFully(found, 0, Math.clamp(in.length() - place(blockFromMs), 0, found.length));
        } catch (IOException _) {
            // The checksums will show how much of the block was read.
        }
        return found;
    }
}
