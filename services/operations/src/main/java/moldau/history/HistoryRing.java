package moldau.history;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Blocks in a part of a file, each at the place that its time gives it, so that a new one takes the place of the
/// oldest. One thread adds; any may read.
final class HistoryRing {
    private final Path file;
    private final long offset;
    private final long stepMs;
    private final int blocks;
    /// The block that is being filled. It is read from here, so a disk that takes nothing hides nothing of it.
    private HistoryBlock open;
    private int savedBytes;

    /// @param keptMs how far back it reaches at least
    HistoryRing(Path file, long offset, long stepMs, long keptMs) {
        this.file = file;
        this.offset = offset;
        this.stepMs = stepMs;
        this.blocks = (int) Math.ceilDiv(keptMs, blockMs()) + 1;
    }

    /// Where its part of the file ends.
    long end() {
        return offset + (long) blocks * HistoryBlock.BYTES;
    }

    private long blockMs() {
        return stepMs * HistoryBlock.SLOTS;
    }

    private long place(long blockFromMs) {
        return offset + (long) Math.floorMod(blockFromMs / blockMs(), blocks) * HistoryBlock.BYTES;
    }

    /// @throws IOException if it is not on the disk; that is tried again with each sample of its block, and with the
    ///         first of the next
    void add(HistorySample sample) throws IOException {
        long fromMs = sample.atMs() - sample.atMs() % blockMs();
        HistoryBlock block = open;
        if (block == null || block.fromMs() != fromMs) {
            try {
                if (block != null && savedBytes < block.length()) save(block);
            } catch (IOException _) {
                // That is a gap then: only one block is kept in the heap.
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

    /// Never synced: what a power cut takes is a gap, and the logs do not wait for it.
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

    /// What cannot be read is as what was never written.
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
            // The checksums tell how much of it came.
        }
        return found;
    }
}
