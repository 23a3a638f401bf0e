package moldau.streams.engine.store;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import moldau.base.os.FileTree;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.streams.errors.ProcessorStateException;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteOptions;

/// A database of RocksDB, opened with the column families that Kafka Streams has, so that state directories can be
/// taken over:
///
/// ```
/// default                             plain values
/// keyValueWithTimestamp               Layout.TIMESTAMPED
/// keyValueWithTimestampAndHeaders     Layout.HEADERS
/// sessionKeyValueWithHeaders          Layout.AGGREGATED
/// offsets    <changelog>-<partition>  i64 last offset applied
///            status                   i64 0 if all content is committed, else 1
///            position                 see DiskPosition
///            layout                   of a segment, as text: its interval and its order. Kafka Streams ignores it
/// ```
final class DiskFamilies {
    /// The file without which a directory has no database.
    static final String CURRENT = "CURRENT";
    /// The suffix of SST file names.
    static final String TABLE = ".sst";
    /// What [#CURRENT] is called while its database is being deleted.
    private static final String DELETING = CURRENT + Trees.GOING;

    private final File directory;
    private final ValueLayout layout;
    private final Map<String, ColumnFamilyHandle> families = new HashMap<>();
    final RocksDB db;
    final ColumnFamilyHandle data;
    final ColumnFamilyHandle offsets;

    DiskFamilies(File directory, ValueLayout layout, DiskOptions options) throws IOException, RocksDBException {
        this.directory = directory;
        this.layout = layout;
        // Files without CURRENT are leftovers of an interrupted creation or deletion.
        if (!new File(directory, CURRENT).exists()) delete(directory);
        Files.createDirectories(directory.toPath());
        List<String> names = new ArrayList<>(List.of("default"));
        for (String existing : names(directory)) {
            if (!names.contains(existing)) names.add(existing);
        }
        for (String needed : List.of(family(layout), "offsets")) {
            if (!names.contains(needed)) names.add(needed);
        }
        List<ColumnFamilyDescriptor> wanted = new ArrayList<>();
        for (String name : names) {
            wanted.add(new ColumnFamilyDescriptor(
                    name.getBytes(StandardCharsets.UTF_8), options.family(name.equals(family(layout)))));
        }
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        // Commits rely on the write-ahead log, so override the user's WAL options. Kafka Streams, which disables the
        // WAL, ignores them too.
        options.database().setWalDir("").setManualWalFlush(false);
        db = RocksDB.open(options.database(), directory.getPath(), wanted, handles);
        for (int i = 0; i < handles.size(); i++) families.put(names.get(i), handles.get(i));
        data = families.get(family(layout));
        offsets = families.get("offsets");
    }

    /// Lists the existing column families. RocksDB requires opening all of them, including those of other formats.
    static List<String> names(File directory) throws RocksDBException {
        if (!new File(directory, CURRENT).exists()) return List.of();
        try (Options any = new Options()) {
            return RocksDB.listColumnFamilies(any, directory.getPath()).stream()
                    .map(name -> new String(name, StandardCharsets.UTF_8)).toList();
        }
    }

    /// Returns a store's databases: its directory itself, or one subdirectory for each time segment.
    static List<File> databases(File store) {
        if (new File(store, CURRENT).exists()) return List.of(store);
        File[] inside = store.listFiles(File::isDirectory);
        return inside == null ? List.of() : List.of(inside);
    }

    /// Returns the total size of a database's SST files.
    static long tableBytes(File directory) {
        File[] tables = directory.listFiles((_, name) -> name.endsWith(TABLE));
        return tables == null ? 0 : Stream.of(tables).mapToLong(File::length).sum();
    }

    long tableBytes() {
        return tableBytes(directory);
    }

    /// Whether a database has lost its `CURRENT` file. A half-created database differs in having no SST files yet.
    static boolean hasLostCurrent(File directory) {
        return !new File(directory, CURRENT).exists() && !new File(directory, DELETING).exists()
                && tableBytes(directory) > 0;
    }

    /// Deletes a closed database. The order ensures that after a crash the remains look neither valid nor corrupt.
    static void delete(File directory) throws IOException {
        File current = new File(directory, CURRENT);
        if (current.exists()) {
            Files.move(current.toPath(), new File(directory, DELETING).toPath(), StandardCopyOption.ATOMIC_MOVE);
        }
        File[] tables = directory.listFiles((_, name) -> name.endsWith(TABLE));
        if (tables != null) for (File each : tables) Files.deleteIfExists(each.toPath());
        FileTree.delete(directory.toPath());
    }

    private static String family(ValueLayout layout) {
        return switch (layout) {
            case PLAIN -> "default";
            case TIMESTAMPED -> "keyValueWithTimestamp";
            case HEADERS -> "keyValueWithTimestampAndHeaders";
            case AGGREGATED -> "sessionKeyValueWithHeaders";
        };
    }

    /// Migrates the entries of column families with an older value format. A downgrade is rejected, because it would
    /// lose timestamps or headers.
    void convert(String store, WriteOptions writing) throws RocksDBException {
        for (ValueLayout other : ValueLayout.values()) {
            ColumnFamilyHandle from = families.get(family(other));
            if (other == layout || from == null || isEmpty(from)) continue;
            if (other.ordinal() > layout.ordinal()) {
                throw new ProcessorStateException("Store " + store + " in " + directory + " has a different value"
                        + " format than the topology now needs (" + other + ", not " + layout
                        + "). Delete the directory to restore the store from its changelog.");
            }
            try (RocksIterator entries = db.newIterator(from)) {
                for (entries.seekToFirst(); entries.isValid(); entries.next()) {
                    byte[] old = entries.value();
                    db.put(data, writing, entries.key(), layout.stored(other.value(old),
                            other.timestamp(old, -1), new RecordHeaders()));
                    db.delete(from, writing, entries.key());
                }
                entries.status();
            }
            // Flush now, because repeating the migration after a crash would overwrite newer values with old ones.
            flush();
        }
    }

    boolean isEmpty(ColumnFamilyHandle family) throws RocksDBException {
        try (RocksIterator entries = db.newIterator(family)) {
            entries.seekToFirst();
            entries.status();
            return !entries.isValid();
        }
    }

    /// Whether all writes are in SST files. The order of the questions follows the way that writes take.
    boolean areFlushed() throws RocksDBException {
        return db.getAggregatedLongProperty("rocksdb.num-entries-active-mem-table") == 0
                && db.getAggregatedLongProperty("rocksdb.num-immutable-mem-table") == 0;
    }

    /// Flushes the memtables of all column families to SST files.
    void flush() throws RocksDBException {
        flush(true);
    }

    void flush(boolean waits) throws RocksDBException {
        try (FlushOptions flushing = new FlushOptions().setWaitForFlush(waits).setAllowWriteStall(!waits)) {
            db.flush(flushing, List.copyOf(families.values()));
        }
    }

    void close() {
        for (ColumnFamilyHandle family : families.values()) family.close();
        db.close();
    }
}
