package moldau.streams.engine.store;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.StampedLock;
import moldau.client.TopicPartition;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.streams.KeyValue;
import moldau.streams.errors.InvalidStateStoreException;
import moldau.streams.errors.ProcessorStateException;
import moldau.streams.query.Position;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.MutableDBOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/// One database of RocksDB with the layout that Kafka Streams has, so that state directories can be
/// taken over. Its column families:
///
/// ```
/// default                             plain values
/// keyValueWithTimestamp               Layout.TIMESTAMPED
/// keyValueWithTimestampAndHeaders     Layout.HEADERS
/// sessionKeyValueWithHeaders          Layout.AGGREGATED
/// offsets    <changelog>-<partition>  i64 last offset applied
///            status                   i64 1 while open, 0 once closed
///            position                 see DiskPosition
/// ```
///
/// There is no write-ahead log: data and offsets reach the disk together, or not at all, and then
/// the changelog has them.
final class DiskBase {
    private static final byte[] STATUS = "status".getBytes(StandardCharsets.UTF_8);
    private static final byte[] POSITION = "position".getBytes(StandardCharsets.UTF_8);

    private static final Comparator<KeyValue<byte[], byte[]>> BY_KEY =
            (one, other) -> Arrays.compareUnsigned(one.key, other.key);
    private static final int BATCH_ENTRIES = 1_000;

    private final String store;
    private final File directory;
    private final DiskOptions options;
    private final WriteOptions writing;
    private final Map<String, ColumnFamilyHandle> families = new HashMap<>();
    private final ColumnFamilyHandle data;
    private final ColumnFamilyHandle offsets;
    private final RocksDB db;
    private final DiskValues values;

    /// Moldau's first release changed no values, but wrote timestamps and headers into any family. Such a database
    /// goes on so, and stays known by a position that no zero follows.
    private final boolean isOfFirstRelease;
    private final Set<DiskEntries> iterators = ConcurrentHashMap.newKeySet();
    /// Readers of other threads hold it, since a closed database must not be touched.
    private final StampedLock open = new StampedLock();
    private volatile boolean closed;
    private final DiskLoad load = new DiskLoad();
    /// Whether the load has entries that belong here already.
    private volatile boolean isLoading;
    /// Changes kept back; null if they are made at once.
    private List<KeyValue<byte[], byte[]>> gathered;

    /// Loads the native library; a [NoClassDefFoundError] says that there is none.
    static void load() {
        RocksDB.loadLibrary();
    }

    DiskBase(String store, File directory, DiskValues asked, Map<String, Object> configs, DiskMeters meters) {
        ValueLayout layout = asked.kept();
        this.store = store;
        this.directory = directory;
        this.options = new DiskOptions(store, configs, meters.statistics());
        this.writing = new WriteOptions().setDisableWAL(true);
        String wanted = family(layout);
        RocksDB opened = null;
        try {
            Files.createDirectories(directory.toPath());
            List<String> names = new ArrayList<>(List.of("default"));
            for (String existing : existing()) {
                if (!names.contains(existing)) names.add(existing);
            }
            for (String needed : List.of(wanted, "offsets")) {
                if (!names.contains(needed)) names.add(needed);
            }
            opened = open(names);
            db = opened;
            data = families.get(wanted);
            offsets = families.get("offsets");
            isOfFirstRelease = asked.areChanged() && DiskPosition.endsAtOnce(db.get(offsets, POSITION));
            values = isOfFirstRelease ? DiskValues.unchanged(layout) : asked;
            convert(layout);
        } catch (IOException | RocksDBException failed) {
            release(opened);
            throw error("open", failed);
        } catch (RuntimeException refused) {
            release(opened);
            throw refused;
        }
    }

    /// Else the directory would stay locked for as long as the process lives.
    ///
    /// @param opened null if it has not come to that
    private void release(RocksDB opened) {
        for (ColumnFamilyHandle family : families.values()) family.close();
        if (opened != null) opened.close();
        writing.close();
        options.close();
    }

    /// All families must be opened, also those of other formats.
    private List<String> existing() throws RocksDBException {
        if (!new File(directory, "CURRENT").exists()) return List.of();
        try (Options any = new Options()) {
            return RocksDB.listColumnFamilies(any, directory.getPath()).stream()
                    .map(name -> new String(name, StandardCharsets.UTF_8)).toList();
        }
    }

    private static String family(ValueLayout layout) {
        return switch (layout) {
            case PLAIN -> "default";
            case TIMESTAMPED -> "keyValueWithTimestamp";
            case HEADERS -> "keyValueWithTimestampAndHeaders";
            case AGGREGATED -> "sessionKeyValueWithHeaders";
        };
    }

    private RocksDB open(List<String> names) throws RocksDBException {
        List<ColumnFamilyDescriptor> wanted = new ArrayList<>();
        for (String name : names) {
            wanted.add(new ColumnFamilyDescriptor(
                    name.getBytes(StandardCharsets.UTF_8), options.family()));
        }
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        RocksDB opened = RocksDB.open(options.database(), directory.getPath(), wanted, handles);
        for (int i = 0; i < handles.size(); i++) families.put(names.get(i), handles.get(i));
        return opened;
    }

    /// Moves what is left in the family of an older format. A store that kept more than it is now
    /// asked for is refused: headers would be lost.
    private void convert(ValueLayout layout) throws RocksDBException {
        for (ValueLayout other : ValueLayout.values()) {
            ColumnFamilyHandle from = families.get(family(other));
            if (other == layout || from == null || isEmpty(from)) continue;
            if (other.ordinal() > layout.ordinal()) {
                throw new ProcessorStateException("Store " + store + " in " + directory
                        + " keeps more beside its values than is asked for now (" + other
                        + ", not " + layout + "). Delete the directory to restore the store from"
                        + " its changelog.");
            }
            try (RocksIterator entries = db.newIterator(from)) {
                for (entries.seekToFirst(); entries.isValid(); entries.next()) {
                    byte[] old = entries.value();
                    db.put(data, writing, entries.key(), layout.stored(other.value(old),
                            other.timestamp(old, -1), new RecordHeaders()));
                    db.delete(from, writing, entries.key());
                }
            }
        }
    }

    private boolean isEmpty(ColumnFamilyHandle family) {
        try (RocksIterator entries = db.newIterator(family)) {
            entries.seekToFirst();
            return !entries.isValid();
        }
    }

    /// Whether nobody can say how far in its changelog the content is: the last user did not close
    /// the database, or left no offsets.
    boolean isUncertain() {
        mustBeOpen();
        try {
            byte[] status = db.get(offsets, STATUS);
            if (status != null && Longs.at(status, 0) != 0) return true;
            return status == null && !isEmpty(data);
        } catch (RocksDBException failed) {
            throw error("read", failed);
        }
    }

    void begin() {
        mustBeOpen();
        try {
            db.put(offsets, writing, STATUS, ByteBuffer.allocate(8).putLong(1).array());
        } catch (RocksDBException failed) {
            throw error("write", failed);
        }
    }

    byte[] get(byte[] key) {
        settle();
        long stamp = open.readLock();
        try {
            mustBeOpen();
            return values.read(db.get(data, key));
        } catch (RocksDBException failed) {
            throw error("read", failed);
        } finally {
            open.unlockRead(stamp);
        }
    }

    /// @param value null deletes
    void put(byte[] key, byte[] shown) {
        byte[] value = values.written(shown);
        settle();
        mustBeOpen();
        if (gathered != null) {
            gathered.add(new KeyValue<>(key, value));
            return;
        }
        try {
            if (value == null) db.delete(data, writing, key);
            else db.put(data, writing, key, value);
        } catch (RocksDBException failed) {
            throw error("write", failed);
        }
    }

    /// @param to excluded
    void deleteRange(byte[] from, byte[] to) {
        settle();
        mustBeOpen();
        try {
            db.deleteRange(data, writing, from, to);
        } catch (RocksDBException failed) {
            throw error("write", failed);
        }
    }

    void gather() {
        if (gathered == null) gathered = new ArrayList<>();
    }

    void apply() {
        List<KeyValue<byte[], byte[]>> all = gathered;
        gathered = null;
        if (all == null || all.isEmpty()) return;
        // A key that comes after the one before finds its place in memory at once.
        all.sort(BY_KEY);
        for (int from = 0; from < all.size(); from += BATCH_ENTRIES) {
            write(all.subList(from, Math.min(all.size(), from + BATCH_ENTRIES)));
        }
    }

    /// As [#putAll], for entries of a changelog that is read from its beginning, so of any number.
    void fill(Collection<KeyValue<byte[], byte[]>> entries) {
        synchronized (load) {
            isLoading = true;
            if (load.add(values.written(entries))) settle();
        }
    }

    /// Has everything be here that it was filled with.
    private void settle() {
        if (!isLoading) return;
        synchronized (load) {
            if (!isLoading) return;
            List<KeyValue<byte[], byte[]>> sorted = load.take();
            if (DiskLoad.areMany(sorted)) ingest(sorted);
            else write(sorted);
            isLoading = false;
        }
    }

    private void ingest(List<KeyValue<byte[], byte[]>> sorted) {
        mustBeOpen();
        String file = new File(directory, "filling.sst").getPath();
        try (IngestExternalFileOptions taking = new IngestExternalFileOptions().setMoveFiles(true)) {
            DiskLoad.write(sorted, file, options.whole());
            db.ingestExternalFile(data, List.of(file), taking);
        } catch (RocksDBException failed) {
            throw error("fill", failed);
        }
    }

    /// Writes many entries at once; null values delete.
    void putAll(Collection<KeyValue<byte[], byte[]>> entries) {
        settle();
        write(values.written(entries));
    }

    private void write(Iterable<KeyValue<byte[], byte[]>> entries) {
        mustBeOpen();
        try (WriteBatch batch = new WriteBatch()) {
            for (KeyValue<byte[], byte[]> entry : entries) {
                if (entry.value == null) batch.delete(data, entry.key);
                else batch.put(data, entry.key, entry.value);
            }
            db.write(writing, batch);
        } catch (RocksDBException failed) {
            throw error("write", failed);
        }
    }

    /// Entries between both keys, both included.
    ///
    /// @param from null is no bound
    /// @param to null is no bound
    DiskEntries range(byte[] from, byte[] to, boolean backwards) {
        settle();
        long stamp = open.readLock();
        try {
            mustBeOpen();
            DiskEntries entries =
                    new DiskEntries(db.newIterator(data), from, to, backwards, values, iterators::remove);
            iterators.add(entries);
            return entries;
        } finally {
            open.unlockRead(stamp);
        }
    }

    /// A closed database must not be touched: that ends the whole process.
    private void mustBeOpen() {
        if (closed) {
            throw new InvalidStateStoreException("Store " + store + " is currently closed");
        }
    }

    long count() {
        settle();
        long stamp = open.readLock();
        try {
            mustBeOpen();
            return db.getLongProperty(data, "rocksdb.estimate-num-keys");
        } catch (RocksDBException failed) {
            throw error("read", failed);
        } finally {
            open.unlockRead(stamp);
        }
    }

    /// Notes how far the content is. It reaches the disk with the content.
    void commit(Map<TopicPartition, Long> changelogOffsets, Position position) {
        settle();
        mustBeOpen();
        assert gathered == null : "offsets would say more than there is";
        try {
            for (Map.Entry<TopicPartition, Long> each : changelogOffsets.entrySet()) {
                db.put(offsets, writing, name(each.getKey()),
                        ByteBuffer.allocate(8).putLong(each.getValue()).array());
            }
            db.put(offsets, writing, POSITION, DiskPosition.write(position, !isOfFirstRelease));
        } catch (RocksDBException failed) {
            throw error("write", failed);
        }
    }

    private static byte[] name(TopicPartition changelog) {
        return changelog.toString().getBytes(StandardCharsets.UTF_8);
    }

    /// Null if it is unknown.
    Long committedOffset(TopicPartition changelog) {
        mustBeOpen();
        try {
            byte[] offset = db.get(offsets, name(changelog));
            return offset == null ? null : Longs.at(offset, 0);
        } catch (RocksDBException failed) {
            throw error("read", failed);
        }
    }

    Position position() {
        mustBeOpen();
        try {
            return DiskPosition.read(db.get(offsets, POSITION));
        } catch (RocksDBException failed) {
            throw error("read", failed);
        }
    }

    /// A number that RocksDB keeps; 0 once the database is closed. Callable from any thread, as is [#fileCount].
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

    long fileCount() {
        long stamp = open.readLock();
        try {
            return closed ? 0 : db.getLiveFilesMetaData().size();
        } finally {
            open.unlockRead(stamp);
        }
    }

    void flush() {
        settle();
        mustBeOpen();
        write();
    }

    private void write() {
        try (FlushOptions flushing = new FlushOptions().setWaitForFlush(true)) {
            db.flush(flushing, List.copyOf(families.values()));
        } catch (RocksDBException failed) {
            throw error("write", failed);
        }
    }

    /// How the time of a database ends.
    private enum End {
        /// Everything is on disk, and may be trusted.
        WHOLE,
        /// Those who need exactly what was committed must not trust it.
        ABANDONED,
        DELETED
    }

    void close() {
        end(End.WHOLE);
    }

    void abandon() {
        end(End.ABANDONED);
    }

    /// Closes the database and deletes its directory.
    void destroy() {
        end(End.DELETED);
        delete(directory);
    }

    /// Iterators that are still open end, too.
    private void end(End end) {
        long stamp = open.writeLock();
        try {
            if (closed) return;
            if (end == End.DELETED) load.forget();
            else settle();
            closed = true;
            for (DiskEntries each : List.copyOf(iterators)) each.close();
            finish(end);
            release(db);
        } finally {
            open.unlockWrite(stamp);
        }
    }

    private void finish(End end) {
        try {
            switch (end) {
                case WHOLE -> {
                    db.put(offsets, writing, STATUS, new byte[8]);
                    write();
                }
                case ABANDONED -> write();
                case DELETED -> db.setDBOptions(MutableDBOptions.builder()
                        .setAvoidFlushDuringShutdown(true).build());
            }
        } catch (RocksDBException failed) {
            throw error("close", failed);
        }
    }

    private static void delete(File file) {
        File[] inside = file.listFiles();
        if (inside != null) {
            for (File each : inside) delete(each);
        }
        if (!file.delete() && file.exists()) {
            throw new ProcessorStateException(file + " could not be deleted.");
        }
    }

    private ProcessorStateException error(String what, Exception cause) {
        return new ProcessorStateException("Could not " + what + " store " + store + " in "
                + directory + ": " + cause.getMessage(), cause);
    }
}
