package moldau.base;

import java.nio.ByteBuffer;
import java.util.List;

/// One log directory. Writes reach the page cache, not the platter: only `sync` and `syncDirectory`
/// make them survive a power cut. Every method may throw `moldau.base.fault.DiskFault`.
///
/// Calls that may block for long (`sync`, `syncDirectory`, reads far from a log's end, `delete` of
/// large files) are made through [Work], or are answered on the loop where they take a `Done`.
public interface Disk {
    int JOURNAL_FILE_BYTES_MAX = 4 << 20;

    LogDir dir();

    File open(Path path, Mode mode);

    /// Whether the calling thread may wait for the disk, which an event loop may not. True if that is not known.
    default boolean mayBlock() {
        return true;
    }

    /// Whether more may be held open by slices ([OpenFiles#sentMax]); else who can wait does, until some are sent.
    default boolean hasFilesToSpare() {
        return true;
    }

    /// Replaces `to` if it exists, atomically. Both have the same parent. Survives a power cut after `syncDirectory`.
    void rename(Path from, Path to);

    /// As [#rename] for a file, but returns false and changes nothing if `to` exists. This default takes two steps, so
    /// a disk that several writers share must override it.
    default boolean renameIfAbsent(Path from, Path to) {
        if (exists(to)) return false;
        rename(from, to);
        return true;
    }

    /// Deletes a file or an empty directory. Nothing happens if there is none.
    void delete(Path path);

    void createDirectory(Path path);

    boolean exists(Path path);

    /// Names in the directory, sorted: the order is part of the contract. Empty if there is none.
    List<Path> list(Path directory);

    boolean isDirectory(Path path);

    /// Hides an existing directory from the machine's other users. What this disk creates is hidden from the start.
    default void makePrivate(Path directory) {}

    /// Takes the right to write from the file, for all: what is frozen stays as it is. A hint for
    /// people and tools; open files and `delete` do not mind.
    default void makeReadOnly(Path path) {}

    /// Makes creations, renames and deletions in `directory` durable. Blocks.
    void syncDirectory(Path directory);

    /// Whether [#syncAll] can be called.
    default boolean canSyncAll() {
        return false;
    }

    /// Makes all that was written, created, renamed and deleted here durable in one go; perhaps also
    /// what others have on the same file system. For whoever would have to sync hundreds of files.
    /// Blocks. A failure is final, as that of [File#sync].
    default void syncAll() {
        throw new UnsupportedOperationException("syncAll of " + dir());
    }

    /// The size of one file of this directory's journal, a power of two from which all its limits follow. It is 0 where
    /// a journal would gain nothing.
    default int journalFileBytes() {
        return 0;
    }

    /// Takes `.lock` for this process, or throws `DiskFault` saying who else holds it.
    void lock();

    /// Releases [#lock]. Its file stays: whoever opened it a moment ago would else lock a file that has no name
    /// any more, and the next one another.
    void unlock();

    /// Bytes that may still be written.
    long usableBytes();

    long totalBytes();

    /// Bytes that files take, as `df` counts them: without the room that is reserved for others.
    default long usedBytes() {
        return totalBytes() - usableBytes();
    }

    /// The same text for all directories that share their free space, also in other processes and containers. It is
    /// empty if that is not known.
    default String fileSystem() {
        return "";
    }

    enum Mode {
        /// The file must exist.
        READ,
        /// Opened for reading and writing, created if missing.
        WRITE,
        /// As WRITE, but an existing file is emptied.
        CREATE
    }

    /// An open file. Positions are bytes from its start.
    interface File extends AutoCloseable {
        Path path();

        long size();

        /// Writes all remaining bytes at `position`, growing the file as needed.
        void write(long position, ByteBuffer bytes);

        /// Writes all remaining bytes of all buffers, in order, as one piece from `position`.
        void write(long position, ByteBuffer[] bytes, int count);

        /// Reads until `into` is full or the file ends.
        ///
        /// @return bytes read; 0 at or after the end
        int read(long position, ByteBuffer into);

        void truncate(long size);

        /// Sets the size without writing: the new part reads as zeros.
        void extend(long size);

        /// Sets room aside so that the file can grow to `size`, where the disk can do so. Its size stays.
        default void reserve(long size) {}

        /// Gives back what [#reserve] set aside behind the file's end.
        default void release() {}

        /// Blocks until all that was written is on the platter. A failure is final: the directory
        /// goes offline (I12).
        void sync();

        /// Begins to write back what a [#sync] would, and does not wait for it. It is a hint, and makes nothing
        /// durable.
        default void startSync() {}

        /// Begins to bring the page at `position` into the cache, and does not wait for it. It is a hint.
        default void startRead(long position) {}

        /// As [#sync], for a thread that does not own the file, so that the owner may close it at any moment.
        ///
        /// @return false if nothing was synced, and the caller has to open the file itself
        default boolean syncIfOpen() {
            return false;
        }

        /// Syncs the file, and drops it from the page cache from `position` on, so that reads show what the disk has.
        /// Linux reports a failed writeback only once, and then keeps serving the unwritten pages. Blocks.
        default void evict(long position) {
            sync();
        }

        long modifiedWallMs();

        /// Bytes `[position, position + bytes)`, to be sent from the page cache. Stays readable
        /// after `close` and deletion; truncation below its end faults the sending.
        Slice slice(long position, int bytes);

        @Override
        void close();
    }

    /// A range of a file, borrowed for sending. Release exactly once.
    interface Slice {
        File file();

        long position();

        int bytes();

        /// Whether it can be sent without waiting for the disk. True if the system cannot tell.
        default boolean isCached() {
            return true;
        }

        /// Brings it into the page cache. Blocks. A failure is left for whoever sends these bytes to find.
        default void load() {}

        void release();
    }
}
