package moldau.streams.engine.store;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
/// ```
final class DiskFamilies {
    /// The file without which a directory has no database.
    static final String CURRENT = "CURRENT";

    private final File directory;
    private final ValueLayout layout;
    private final Map<String, ColumnFamilyHandle> families = new HashMap<>();
    final RocksDB db;
    final ColumnFamilyHandle data;
    final ColumnFamilyHandle offsets;

    DiskFamilies(File directory, ValueLayout layout, DiskOptions options) throws IOException, RocksDBException {
        this.directory = directory;
        this.layout = layout;
        // What is there without that file is left of a database that was being made or deleted.
        if (!new File(directory, CURRENT).exists()) Trees.delete(directory.toPath());
        Files.createDirectories(directory.toPath());
        List<String> names = new ArrayList<>(List.of("default"));
        for (String existing : existing()) {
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
        // Commits count on the log, whatever a program has set for it: Kafka Streams has none, and ignores that.
        options.database().setWalDir("").setManualWalFlush(false);
        db = RocksDB.open(options.database(), directory.getPath(), wanted, handles);
        for (int i = 0; i < handles.size(); i++) families.put(names.get(i), handles.get(i));
        data = families.get(family(layout));
        offsets = families.get("offsets");
    }

    /// All families must be opened, also those of other formats.
    private List<String> existing() throws RocksDBException {
        if (!new File(directory, CURRENT).exists()) return List.of();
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

    /// Moves what is left in the family of an older format. A store that kept more than it is now
    /// asked for is refused: headers would be lost.
    void convert(String store, WriteOptions writing) throws RocksDBException {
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
            // Done again after a crash, it would put old values over those of later commits.
            flush();
        }
    }

    boolean isEmpty(ColumnFamilyHandle family) {
        try (RocksIterator entries = db.newIterator(family)) {
            entries.seekToFirst();
            return !entries.isValid();
        }
    }

    /// Moves all that the database has in memory to files of their own.
    void flush() throws RocksDBException {
        try (FlushOptions flushing = new FlushOptions().setWaitForFlush(true)) {
            db.flush(flushing, List.copyOf(families.values()));
        }
    }

    void close() {
        for (ColumnFamilyHandle family : families.values()) family.close();
        db.close();
    }
}
