package moldau.streams.engine.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.client.TopicPartition;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.slf4j.LoggerFactory;

/// A database that no task has open, opened for reading only.
final class DiskReadOnly implements AutoCloseable {
    private final DBOptions options = new DBOptions();
    private final ColumnFamilyOptions familyOptions = new ColumnFamilyOptions();
    private final List<ColumnFamilyHandle> families = new ArrayList<>();
    private RocksDB db;

    /// @param names the column families to open, of which `default` must be the first
    DiskReadOnly(File directory, List<String> names) throws RocksDBException {
        try {
            db = RocksDB.openReadOnly(options, directory.getPath(), names.stream()
                    .map(each -> new ColumnFamilyDescriptor(each.getBytes(UTF_8), familyOptions)).toList(), families);
        } finally {
            if (db == null) close();
        }
    }

    /// Adds a database's saved offsets to the map. If a changelog is already in it, the lower offset wins.
    static void addOffsets(File database, Map<TopicPartition, Long> offsets) {
        if (!new File(database, DiskFamilies.CURRENT).exists()) return;
        try (DiskReadOnly db = new DiskReadOnly(database, List.of("default", "offsets"));
                RocksIterator entries = db.entries(1)) {
            for (entries.seekToFirst(); entries.isValid(); entries.next()) {
                String name = new String(entries.key(), UTF_8);
                int dash = name.lastIndexOf('-');
                if (dash < 0 || entries.value().length != 8) continue;
                TopicPartition changelog = new TopicPartition(
                        name.substring(0, dash), Integer.parseInt(name.substring(dash + 1)));
                offsets.merge(changelog, Longs.at(entries.value(), 0), Math::min);
            }
            entries.status();
        } catch (RocksDBException | NumberFormatException unreadable) {
            // The error is reported when a task opens the store. Here the store merely counts as having no offsets.
            LoggerFactory.getLogger(DiskReadOnly.class)
                    .debug("{} says no offsets: {}", database, unreadable.getMessage());
        }
    }

    /// @param family the column family's index in the names that were passed to the constructor
    RocksIterator entries(int family) {
        return db.newIterator(families.get(family));
    }

    void verify() throws RocksDBException {
        db.verifyChecksum();
    }

    @Override
    public void close() {
        families.forEach(ColumnFamilyHandle::close);
        if (db != null) db.close();
        familyOptions.close();
        options.close();
    }
}
