package moldau.streams.engine.store;

import java.nio.file.Path;
import java.util.Map;
import moldau.client.TopicPartition;

/// A task's handle on the files of a persistent store. They hold the changelog's data up to an offset, and that offset.
/// Writes are buffered in memory until the task confirms that they are in the changelog.
public interface StoreFiles {
    /// Returns the heap size of the buffered writes.
    long uncommittedBytes();

    /// Atomically writes the buffered changes and their changelog offsets.
    void commit(Map<TopicPartition, Long> changelogOffsets);

    /// Commits after a batch of changelog records was restored. The commit may be deferred during a bulk restore.
    void restored(Map<TopicPartition, Long> changelogOffsets);

    /// Drops the buffered uncommitted writes.
    void discard();

    /// Returns false if the write buffer has overflowed, so that the files contain uncommitted writes.
    boolean hasOnlyCommitted();

    /// Makes closing skip the memtable flush and rely on the write-ahead log, because tasks are waiting for the close.
    void hurry();

    /// Reads all table files and compares their checksums. Callable from any thread.
    ///
    /// @throws CorruptStoreException if a checksum is wrong; the task is notified too
    void verify();

    /// Returns the directory that contains exactly this store's files.
    Path directory();

    /// Creates a copy of [#directory] as of a commit. Large files are hard links, so this needs little time and space.
    /// Callable from any thread.
    ///
    /// @param to must not exist
    /// @throws moldau.streams.errors.InvalidStateStoreException if the store is closed
    void snapshot(Path to);
}
