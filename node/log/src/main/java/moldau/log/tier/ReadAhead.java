package moldau.log.tier;

import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import moldau.base.fault.Malformed;
import moldau.base.objectstore.StoreFault;

/// Blocks of segments that are downloaded before their reader asks, so that one reader has several requests under way.
/// A block is handed out once, and counts against one limit for the node until then. For all threads.
final class ReadAhead {
    /// A block that nobody has taken for so long makes room for another: its reader has gone.
    private static final long KEPT_MS = 10_000;

    /// Small segments take little room, but each of their downloads waits for a thread ahead of other readers.
    static final int DOWNLOADS_MAX = 32;

    private final long bytesMax;

    /// The oldest first.
    private final Map<String, Block> blocks = new LinkedHashMap<>();
    private final Set<String> underWay = new HashSet<>();
    private long bytes;

    /// Is downloaded by the first thread that runs it.
    private static final class Block implements Runnable {
        final CompletableFuture<ByteBuffer> content = new CompletableFuture<>();
        final int bytes;
        final long plannedMs;
        private final Supplier<ByteBuffer> download;
        private final AtomicBoolean isBegun = new AtomicBoolean();

        Block(Supplier<ByteBuffer> download, int bytes, long plannedMs) {
            this.download = download;
            this.bytes = bytes;
            this.plannedMs = plannedMs;
        }

        @Override
        public void run() {
            if (isBegun.getAndSet(true)) return;
            try {
                content.complete(download.get());
            } catch (StoreFault | Malformed _) {
                // The failure may be old when the reader comes. It tries again, and reports what happens then.
            } finally {
                content.complete(null);
            }
        }
    }

    ReadAhead(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// Does no I/O.
    ///
    /// @return the download, to be run on any thread; null if the block is planned already, or if there is no room
    synchronized Runnable plan(String key, int size, long nowMs, Supplier<ByteBuffer> download) {
        if (blocks.containsKey(key)) return null;
        Iterator<Block> oldest = blocks.values().iterator();
        for (; bytes + size > bytesMax || blocks.size() >= DOWNLOADS_MAX; oldest.remove()) {
            Block block = oldest.hasNext() ? oldest.next() : null;
            // A download that is under way holds its memory whether or not it is counted.
            if (block == null || nowMs - block.plannedMs < KEPT_MS || !block.content.isDone()) return null;
            bytes -= block.bytes;
        }
        var block = new Block(download, size, nowMs);
        blocks.put(key, block);
        bytes += size;
        return block;
    }

    /// Plans a download that keeps its result elsewhere. Does no I/O.
    ///
    /// @return the download, to be run on any thread; null if it is under way already, or if too many others are
    synchronized Runnable planOnce(String key, Runnable download) {
        if (underWay.size() >= DOWNLOADS_MAX || !underWay.add(key)) return null;
        return () -> {
            try {
                download.run();
            } catch (StoreFault | Malformed _) {
                // The reader tries again when it gets there, and reports what happens then.
            } finally {
                ended(key);
            }
        };
    }

    private synchronized void ended(String key) {
        underWay.remove(key);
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
        block.run();
        return block.content.join();
    }
}
