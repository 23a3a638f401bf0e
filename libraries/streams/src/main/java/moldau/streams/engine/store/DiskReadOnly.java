package moldau.streams.engine.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/// A database that no task has open, opened for reading only.
final class DiskReadOnly implements AutoCloseable {
    private final DBOptions options = new DBOptions();
    private final ColumnFamilyOptions familyOptions = new ColumnFamilyOptions();
    private final List<ColumnFamilyHandle> families = new ArrayList<>();
    private RocksDB db;

    /// @param names of column families, which begin with `default`
    DiskReadOnly(File directory, List<String> names) throws RocksDBException {
        try {
            db = RocksDB.openReadOnly(options, directory.getPath(), names.stream()
                    .map(each -> new ColumnFamilyDescriptor(each.getBytes(UTF_8), familyOptions)).toList(), families);
        } finally {
            if (db == null) close();
        }
    }

    /// @param family its place among the names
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
