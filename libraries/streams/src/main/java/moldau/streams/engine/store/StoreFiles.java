package moldau.streams.engine.store;

import java.nio.file.Path;
import java.util.Map;
import moldau.client.TopicPartition;

/// The files of a store on disk, as its task sees them. They have what a changelog has up to an offset, and that
/// offset: changes wait in memory until the task says that the changelog has them, too.
public interface StoreFiles {
    /// Of the heap, for changes that wait.
    long uncommittedBytes();

    /// Writes the changes that wait, and how far in its changelog the store is with them, in one step.
    void commit(Map<TopicPartition, Long> changelogOffsets);

    /// As [#commit], after records of the changelog were put back. It may be put off while many more follow.
    void restored(Map<TopicPartition, Long> changelogOffsets);

    /// Drops the changes that wait.
    void discard();

    /// False if changes were too many to wait, so that the files have some that are not committed.
    boolean hasOnlyCommitted();

    /// Tasks wait while the store closes, so it is to leave in the log what it would move to files of their own.
    void hurry();

    /// Reads all table files and compares their checksums. Callable from any thread.
    ///
    /// @throws CorruptStoreException which the task hears of, too
    void verify();

    /// Where all its files are, and no others.
    Path directory();

    /// Makes a directory that can take the place of [#directory], as of a commit. Its large files are links, so it
    /// takes little time and room. Callable from any thread.
    ///
    /// @param to must not exist
    /// @throws moldau.streams.errors.InvalidStateStoreException if the store is closed
    void snapshot(Path to);
}
