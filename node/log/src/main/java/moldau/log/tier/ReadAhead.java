package moldau.log.tier;

import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/// Blocks of segments that are downloaded before their reader asks, so that one reader has several requests under way.
/// A block is handed out once, and counts against one limit for the node until then. For all threads.
final class ReadAhead {
    /// A block that nobody has taken for so long makes room for another: its reader has gone.
    private static final long KEPT_MS = 10_000;

    private final long bytesMax;

    /// The oldest first.
    private final Map<String, Block> blocks = new LinkedHashMap<>();
    private long bytes;

    private record Block(FutureTask<ByteBuffer> download, int bytes, long plannedMs) {}

    ReadAhead(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// Does no I/O.
    ///
    /// @return the download, to be run on any thread; null if the block is planned already, or if there is no room
    synchronized Runnable plan(String key, int size, long nowMs, Supplier<ByteBuffer> download) {
        if (blocks.containsKey(key)) return null;
        for (Iterator<Block> oldest = blocks.values().iterator(); bytes + size > bytesMax; oldest.remove()) {
            Block block = oldest.hasNext() ? oldest.next() : null;
            // A download that is under way holds its memory whether or not it is counted.
            if (block == null || nowMs - block.plannedMs < KEPT_MS || !block.download.isDone()) return null;
            bytes -= block.bytes;
        }
        var block = new Block(new FutureTask<>(download::get), size, nowMs);
        blocks.put(key, block);
        bytes += size;
        return block.download;
    }

    /// Waits for the download, or does it if no thread has begun it.
    ///
    /// @return null if the block was not planned, or if its download has failed
    ByteBuffer take(String key) {
        Block block;
        synchronized (this) {
            block = blocks.remove(key);
            if (block == null) return null;
            bytes -= block.bytes;
        }
        block.download.run();
        try {
            return block.download.get();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof Error error) throw error;
            // The failure may be old. The caller tries again, and reports what happens then.
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreFault("interrupted while waiting for " + key, e);
        }
    }
}
