package moldau.streams.engine.store;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.StampedLock;
import moldau.client.TopicPartition;
import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import moldau.streams.errors.InvalidStateStoreException;
import moldau.streams.errors.ProcessorStateException;
import moldau.streams.query.Position;
import moldau.streams.state.KeyValueIterator;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.MutableDBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/// One RocksDB database of a store. In a task, writes are buffered in memory, and a commit writes them and the
/// changelog offset as one batch to the [WriteAheadLog]. After any crash the database therefore matches the changelog
/// up to its saved offset. Its status stays "closed", so that Kafka Streams trusts it too.
///
/// Outside a task there are no commits, so writes are applied immediately and without the write-ahead log.
final class DiskDatabase {
    private static final byte[] STATUS = "status".getBytes(StandardCharsets.UTF_8);
    private static final byte[] POSITION = "position".getBytes(StandardCharsets.UTF_8);
    private static final byte[] LAYOUT = "layout".getBytes(StandardCharsets.UTF_8);
    private static final byte[] STREAM_TIME = "streamtime".getBytes(StandardCharsets.UTF_8);
    /// The temporary name of an SST file that restoration writes for ingestion.
    private static final String FILLING = "filling.sst";

    private final DiskErrors errors;
    private final File directory;
    private final DiskOptions options;
    private final WriteOptions writing;
    private final WriteAheadLog log;
    private final DiskFamilies families;
    private final ColumnFamilyHandle data;
    private final ColumnFamilyHandle offsets;
    private final RocksDB db;
    private final DiskValues values;

    /// Whether Moldau's first release wrote this database. That release stored timestamps and headers in any column
    /// family without converting values. Such a database keeps that format, and is recognized by a saved position
    /// without a trailing zero.
    private final boolean isOfFirstRelease;
    private final Set<DiskEntries> iterators = ConcurrentHashMap.newKeySet();
    /// Readers hold the read lock and closing takes the write lock, because a closed database must not be accessed.
    private final StampedLock open = new StampedLock();
    private volatile boolean closed;
    private final DiskRestoreBuffer load;
    /// Whether `load` holds restored entries that have not been written to the database yet.
    private volatile boolean isLoading;
    private final UncommittedWrites uncommitted = new UncommittedWrites();
    /// The key ranges that the next commit deletes.
    private final List<KeyValue<byte[], byte[]>> rangesToDelete = new ArrayList<>();
    /// The limit on buffered uncommitted writes; 0 if writes are not buffered.
    private long waitingBytesMax;
    private Content content = Content.COMMITTED;
    private Map<TopicPartition, Long> lastOffsets;
    private Position lastPosition;
    /// What the next commit saves as the store's stream time; -1 for nothing.
    private long streamTimeMs = -1;
    private boolean isHurried;
    private boolean isCompressed;

    private enum Content {
        COMMITTED,
        /// The database contains uncommitted writes, which the next commit will cover.
        AHEAD,
        /// The database contains writes that were aborted.
        SPOILED
    }

    /// Loads the native library; a [NoClassDefFoundError] says that there is none.
    static void load() {
        RocksDB.loadLibrary();
    }

    DiskDatabase(DiskErrors errors, File directory, DiskValues asked, Map<String, Object> configs, DiskMeters meters) {
        ValueLayout layout = asked.kept();
        this.errors = errors;
        this.directory = directory;
        this.load = new DiskRestoreBuffer(MemoryShares.of(configs));
        this.options = new DiskOptions(errors.store(), configs, meters.statistics());
        this.writing = new WriteOptions().setDisableWAL(true);
        DiskFamilies opened = null;
        try {
            opened = new DiskFamilies(directory, layout, options);
            families = opened;
            log = new WriteAheadLog(opened, errors.isRebuildable(), this::startFlush);
            db = opened.db;
            data = opened.data;
            offsets = opened.offsets;
            isOfFirstRelease = asked.areChanged() && DiskPosition.endsAtOnce(db.get(offsets, POSITION));
            values = isOfFirstRelease ? DiskValues.unchanged(layout) : asked;
            opened.convert(errors.store(), writing);
            deleteFilling();
        } catch (IOException | RocksDBException failed) {
            release(opened);
            throw error("open", failed);
        } catch (RuntimeException refused) {
            release(opened);
            throw refused;
        }
        OpenDatabases.ALL.add(this);
    }

    /// Frees the native resources, without which the directory would stay locked until the process exits.
    ///
    /// @param opened null if the database was never opened
    private void release(DiskFamilies opened) {
        if (opened != null) opened.close();
        writing.close();
        options.close();
    }

    /// Whether the contents cannot be matched to a changelog offset, because the last user wrote uncommitted data and
    /// did not close the database, or saved no offsets.
    boolean isUncertain() {
        byte[] status = note(STATUS);
        return status == null ? !isEmpty(data) : Longs.at(status, 0) != 0;
    }

    /// Whether the data was written by a Kafka Streams version that keeps offsets in a `.checkpoint` file.
    boolean lacksStatus() {
        return note(STATUS) == null && !isEmpty(data);
    }

    private boolean isEmpty(ColumnFamilyHandle family) {
        try {
            return families.isEmpty(family);
        } catch (RocksDBException failed) {
            throw error("read", failed);
        }
    }

    /// Verifies the checksums of all SST files. Callable from any thread.
    void verify() {
        long stamp = open.readLock();
        try {
            if (!closed) db.verifyChecksum();
        } catch (RocksDBException failed) {
            throw error("verify", failed);
        } finally {
            open.unlockRead(stamp);
        }
    }

    /// Whether the database was created but never written to.
    boolean isUnused() {
        return note(STATUS) == null && isEmpty(offsets) && isEmpty(data);
    }

    /// Starts unbuffered mode, in which writes are applied immediately, and marks the database as open.
    void begin() {
        write(batch -> batch.put(offsets, STATUS, number(1)));
    }

    /// Starts buffering writes until they are committed.
    ///
    /// @param bytesMax the size beyond which writes are applied early, which makes the database untrusted until the
    ///     commit
    /// @param changelogOffsets the initial offsets of a new database
    void hold(long bytesMax, Map<TopicPartition, Long> changelogOffsets) {
        assert bytesMax > 0 : bytesMax;
        waitingBytesMax = bytesMax;
        if (Arrays.equals(note(STATUS), number(0))) return;
        // This write is synced. Other segments may save later offsets, so a power failure must not lose this one.
        trust(changelogOffsets);
    }

    /// Notes durably that the database has what its changelogs have up to these offsets.
    void trust(Map<TopicPartition, Long> changelogOffsets) {
        assert !log.isBypassed();
        writing.setDisableWAL(false).setSync(true);
        write(batch -> {
            batch.put(offsets, STATUS, number(0));
            addOffsets(batch, changelogOffsets);
        });
        writing.setSync(false).setDisableWAL(waitingBytesMax == 0);
    }

    private static byte[] number(long value) {
        return ByteBuffer.allocate(8).putLong(value).array();
    }

    byte[] get(byte[] key) {
        writeRestored();
        long stamp = open.readLock();
        try {
            mustBeOpen();
            UncommittedWrites.Change change = uncommitted.get(key);
            return values.read(change == null ? DiskLookup.get(db, data, key) : change.value());
        } catch (RocksDBException failed) {
            throw error("read", failed);
        } finally {
            open.unlockRead(stamp);
        }
    }

    /// @param shown null deletes
    void put(byte[] key, byte[] shown) {
        writeRestored();
        mustBeOpen();
        uncommitted.put(key, values.written(shown));
        if (uncommitted.bytes() > waitingBytesMax) writeAhead();
    }

    /// Applies the buffered writes before their commit, because no commit is possible in the middle of a processor
    /// call.
    private void writeAhead() {
        write(batch -> {
            uncommitted.giveTo((key, value) -> add(batch, key, value));
            batch.put(offsets, STATUS, number(1));
        });
        uncommitted.clear();
        if (content == Content.COMMITTED) content = Content.AHEAD;
    }

    /// Deletes, with the next commit, keys that nobody reads or writes any more.
    ///
    /// @param to excluded
    void deleteRange(byte[] from, byte[] to) {
        if (waitingBytesMax > 0) rangesToDelete.add(new KeyValue<>(from, to));
        else write(batch -> batch.deleteRange(data, from, to));
    }

    /// Adds entries that are restored from a changelog. They are batched, because a full restore can be very large.
    void fill(Collection<KeyValue<byte[], byte[]>> entries) {
        synchronized (load) {
            isLoading = true;
            if (load.add(values.written(entries))) writeRestored();
        }
    }

    /// Whether restored entries are buffered and not yet written.
    boolean isLoading() {
        return isLoading;
    }

    /// Writes all buffered restored entries to the database.
    private void writeRestored() {
        if (!isLoading) return;
        synchronized (load) {
            if (!isLoading) return;
            List<KeyValue<byte[], byte[]>> sorted = load.take();
            if (!isCompressed && !options.isCompressionChosen() && RestoreCompression.pays(sorted)) {
                mustBeOpen();
                RestoreCompression.enable(families);
                isCompressed = true;
            }
            if (DiskRestoreBuffer.areMany(sorted)) ingest(sorted);
            else write(batch -> add(batch, sorted));
            isLoading = false;
        }
    }

    private void ingest(List<KeyValue<byte[], byte[]>> sorted) {
        mustBeOpen();
        String file = new File(directory, FILLING).getPath();
        try (IngestExternalFileOptions taking = new IngestExternalFileOptions().setMoveFiles(true)) {
            deleteFilling();
            DiskRestoreBuffer.write(sorted, file, options.whole());
            db.ingestExternalFile(data, List.of(file), taking);
        } catch (IOException | RocksDBException failed) {
            throw error("fill", failed);
        }
    }

    /// RocksDB takes a file over by a hard link and then removes the first name. If that name is left, by a crash for
    /// example, it is a second name of a live table, and writing to it would overwrite that table.
    private void deleteFilling() throws IOException {
        Files.deleteIfExists(new File(directory, FILLING).toPath());
    }

    private interface Batching {
        void fill(WriteBatch batch) throws RocksDBException;
    }

    private void write(Batching changes) {
        mustBeOpen();
        try (WriteBatch batch = new WriteBatch()) {
            changes.fill(batch);
            if (waitingBytesMax > 0) log.write(writing, batch);
            else db.write(writing, batch);
            if (memory() != null) memory().wrote(batch.getDataSize());
        } catch (RocksDBException failed) {
            throw error("write", failed);
        }
    }

    /// @param sorted entries in key order, which makes inserting them into the memtable much cheaper
    private void add(WriteBatch batch, List<KeyValue<byte[], byte[]>> sorted) throws RocksDBException {
        for (KeyValue<byte[], byte[]> entry : sorted) add(batch, entry.key, entry.value);
    }

    private void add(WriteBatch batch, byte[] key, byte[] value) throws RocksDBException {
        if (value == null) batch.delete(data, key);
        else batch.put(data, key, value);
    }

    private void addOffsets(WriteBatch batch, Map<TopicPartition, Long> changelogOffsets) throws RocksDBException {
        for (Map.Entry<TopicPartition, Long> each : changelogOffsets.entrySet()) {
            batch.put(offsets, name(each.getKey()), number(each.getValue()));
        }
    }

    /// Entries between both keys, both included.
    ///
    /// @param from null is no bound
    /// @param to null is no bound
    KeyValueIterator<Bytes, byte[]> range(byte[] from, byte[] to, boolean backwards) {
        writeRestored();
        long stamp = open.readLock();
        try {
            mustBeOpen();
            RocksIterator stored;
            Iterator<KeyValue<Bytes, byte[]>> waiting;
            // The lock prevents a commit from clearing the write buffer between opening the two iterators.
            synchronized (uncommitted) {
                stored = db.newIterator(data);
                waiting = uncommitted.range(from, to, backwards);
            }
            DiskEntries entries = new DiskEntries(stored, from, to, backwards, values, errors, iterators::remove);
            iterators.add(entries);
            return waiting == null ? entries : entries.below(waiting);
        } finally {
            open.unlockRead(stamp);
        }
    }

    boolean hasOpenIterators() {
        return !iterators.isEmpty();
    }

    /// Throws if the database is closed, because native access to it would crash the JVM.
    private void mustBeOpen() {
        if (closed) {
            throw new InvalidStateStoreException("Store " + errors.store() + " is currently closed");
        }
    }

    long count() {
        writeRestored();
        long stamp = open.readLock();
        try {
            mustBeOpen();
            return Math.max(0, db.getLongProperty(data, "rocksdb.estimate-num-keys") + uncommitted.addedKeys());
        } catch (RocksDBException failed) {
            throw error("read", failed);
        } finally {
            open.unlockRead(stamp);
        }
    }

    /// Atomically writes the buffered changes, the changelog offsets and the position.
    void commit(Map<TopicPartition, Long> changelogOffsets, Position position) {
        writeRestored();
        boolean isSame = uncommitted.bytes() == 0 && rangesToDelete.isEmpty() && content == Content.COMMITTED
                && changelogOffsets.equals(lastOffsets) && position.equals(lastPosition);
        if (isSame) return;
        boolean catchesUp = waitingBytesMax > 0 && content == Content.AHEAD;
        write(batch -> {
            uncommitted.giveTo((key, value) -> add(batch, key, value));
            for (KeyValue<byte[], byte[]> each : rangesToDelete) batch.deleteRange(data, each.key, each.value);
            addOffsets(batch, changelogOffsets);
            batch.put(offsets, POSITION, DiskPosition.write(position, !isOfFirstRelease));
            if (streamTimeMs >= 0) batch.put(offsets, STREAM_TIME, number(streamTimeMs));
            if (catchesUp) batch.put(offsets, STATUS, number(0));
        });
        // The files may say that they hold uncommitted writes, for which a crash would cost the whole store.
        if (catchesUp && log.isBypassed()) flush();
        if (catchesUp) content = Content.COMMITTED;
        lastOffsets = Map.copyOf(changelogOffsets);
        lastPosition = position;
        discard();
    }

    /// Drops the buffered uncommitted writes.
    void discard() {
        uncommitted.clear();
        rangesToDelete.clear();
        if (content == Content.AHEAD) content = Content.SPOILED;
    }

    long uncommittedBytes() {
        return uncommitted.bytes();
    }

    boolean hasOnlyCommitted() {
        return content == Content.COMMITTED;
    }

    /// Creates a RocksDB checkpoint in the directory `to`. Callable from any thread.
    void snapshot(Path to) {
        long stamp = open.readLock();
        try {
            mustBeOpen();
            try (Checkpoint checkpoint = Checkpoint.create(db)) {
                checkpoint.createCheckpoint(to.toString());
            }
        } catch (RocksDBException failed) {
            throw error("make a snapshot of", failed);
        } finally {
            open.unlockRead(stamp);
        }
    }

    private static byte[] name(TopicPartition changelog) {
        return changelog.toString().getBytes(StandardCharsets.UTF_8);
    }

    /// Returns the saved offset of a changelog, or null if there is none.
    Long committedOffset(TopicPartition changelog) {
        byte[] offset = note(name(changelog));
        return offset == null ? null : Longs.at(offset, 0);
    }

    Position position() {
        return DiskPosition.read(note(POSITION));
    }

    /// Whether the saved segment layout equals this one. Also true if none is saved, as with Kafka Streams.
    boolean mayHaveLayout(String layout) {
        byte[] noted = note(LAYOUT);
        return noted == null || layout.equals(new String(noted, StandardCharsets.UTF_8));
    }

    void noteLayout(String layout) {
        write(batch -> batch.put(offsets, LAYOUT, layout.getBytes(StandardCharsets.UTF_8)));
    }

    /// The stream time of the last commit, or -1. A versioned store that forgot it would accept versions that a restore
    /// from its changelog rejects as too late.
    long streamTimeMs() {
        return note(STREAM_TIME) instanceof byte[] noted ? Longs.at(noted, 0) : -1;
    }

    void advanceStreamTime(long timeMs) {
        streamTimeMs = timeMs;
    }

    private byte[] note(byte[] name) {
        mustBeOpen();
        try {
            return db.get(offsets, name);
        } catch (RocksDBException failed) {
            throw error("read", failed);
        }
    }

    /// Returns a numeric RocksDB property, or 0 once closed. Callable from any thread, as is [#fileCount].
    long property(String name) {
        long stamp = open.readLock();
        try {
            return closed ? 0 : db.getLongProperty(data, name);
        } catch (RocksDBException failed) {
            throw error("read", failed);
        } finally {
            open.unlockRead(stamp);
        }
    }

    /// Returns the process-wide RocksDB memory, or null if no memory limit is set.
    DiskMemory memory() {
        return options.memory();
    }

    /// As [DiskOptions#blockCache].
    Object blockCache() {
        return options.blockCache();
    }

    long memtableBytes() {
        return unlessClosing(() -> db.getAggregatedLongProperty("rocksdb.size-all-mem-tables"));
    }

    /// Returns the memory of the blocks, indexes and filters that are outside the shared block cache.
    long ownBlockBytes() {
        return unlessClosing(
                () -> options.ownBlockBytes() + db.getAggregatedLongProperty("rocksdb.estimate-table-readers-mem"));
    }

    private void startFlush() {
        unlessClosing(() -> {
            families.flush(false);
            return 0;
        });
    }

    void emptyMemtables() {
        unlessClosing(() -> {
            families.flush();
            return 0;
        });
    }

    private interface Measure {
        long take() throws RocksDBException;
    }

    /// Runs an operation, or returns 0 if the database is closing. Other tasks' threads must not block on the closing
    /// thread, which may itself be waiting for them.
    private long unlessClosing(Measure measure) {
        long stamp = open.tryReadLock();
        if (stamp == 0) return 0;
        try {
            return closed ? 0 : measure.take();
        } catch (RocksDBException failed) {
            throw error("manage the memory of", failed);
        } finally {
            open.unlockRead(stamp);
        }
    }

    long fileCount() {
        long stamp = open.readLock();
        try {
            return closed ? 0 : db.getLiveFilesMetaData().size();
        } finally {
            open.unlockRead(stamp);
        }
    }

    void flush() {
        writeRestored();
        mustBeOpen();
        try {
            families.flush();
        } catch (RocksDBException failed) {
            throw error("write", failed);
        }
    }

    /// The ways in which a database is closed.
    private enum End {
        /// A clean close, after which the files can be trusted.
        WHOLE,
        /// A dirty close. If writes were not buffered, the files cannot be trusted under exactly-once.
        ABANDONED,
        /// A close without flushing, because the database is corrupt or about to be deleted.
        UNFLUSHED
    }

    /// Makes closing skip the memtable flush, provided that the write-ahead log has all commits.
    void hurry() {
        isHurried = waitingBytesMax > 0;
    }

    void close() {
        end(End.WHOLE);
    }

    void abandon() {
        end(End.ABANDONED);
    }

    /// Closes the database and deletes its directory.
    void destroy() {
        end(End.UNFLUSHED);
        try {
            DiskFamilies.delete(directory);
        } catch (IOException failed) {
            throw error("delete", failed);
        }
    }

    /// Closes the database and any iterators that are still open.
    private void end(End end) {
        long stamp = open.writeLock();
        try {
            if (closed) return;
            // A corrupt database may refuse to flush. Its commits are in the write-ahead log or the changelog.
            End how = errors.isCorrupt() ? End.UNFLUSHED : end;
            try {
                if (how != End.UNFLUSHED) writeRestored();
                finish(how);
            } finally {
                closed = true;
                load.forget();
                OpenDatabases.ALL.remove(this);
                for (DiskEntries each : List.copyOf(iterators)) each.close();
                uncommitted.clear();
                release(families);
            }
        } finally {
            open.unlockWrite(stamp);
        }
    }

    private void finish(End end) {
        try {
            switch (end) {
                case WHOLE -> {
                    if (waitingBytesMax == 0) db.put(offsets, writing, STATUS, number(0));
                    if (!isHurried || log.isBypassed()) families.flush();
                }
                case ABANDONED -> families.flush();
                case UNFLUSHED -> db.setDBOptions(MutableDBOptions.builder()
                        .setAvoidFlushDuringShutdown(true).build());
            }
        } catch (RocksDBException failed) {
            throw error("close", failed);
        }
    }

    private ProcessorStateException error(String what, Exception cause) {
        return errors.of(what, cause);
    }
}
