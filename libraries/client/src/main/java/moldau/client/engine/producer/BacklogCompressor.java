package moldau.client.engine.producer;

import java.util.concurrent.locks.ReentrantLock;
import moldau.wire.batch.BatchCompressor;
import moldau.wire.batch.Compression;

/// Compresses batches on the program's threads while a backlog waits. The event loop compresses a batch only as it
/// leaves, so `buffer.memory` would otherwise last through a much shorter outage than in Kafka's producer.
final class BacklogCompressor {

    private final Accumulator gathered;
    private final Compression compression;
    private final BatchCompressor compressor = new BatchCompressor();
    private final ReentrantLock lock = new ReentrantLock();
    private boolean isClosed;

    BacklogCompressor(Accumulator gathered, Compression compression) {
        this.gathered = gathered;
        this.compression = compression;
    }

    /// The caller must not hold the accumulator's monitor.
    void compress(ProducerBatch sealed) {
        int savedBytes = 0;
        lock.lock();
        try {
            if (!isClosed) savedBytes = sealed.compressAhead(compression, compressor);
        } catch (RuntimeException | OutOfMemoryError _) {
            // The record has been taken, so its send must not throw. The event loop will try again.
        } finally {
            lock.unlock();
        }
        synchronized (gathered) {
            gathered.compressed(sealed, savedBytes);
        }
    }

    void close() {
        lock.lock();
        try {
            isClosed = true;
            compressor.close();
        } finally {
            lock.unlock();
        }
    }
}
