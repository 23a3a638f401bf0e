package moldau.streams.engine.store;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/// Verifies files that no task has open by RocksDB's own checksums. A checksum of a copy proves only that the copy
/// equals its source, which may be corrupt.
public final class DiskChecksums {
    private DiskChecksums() {}

    /// Opens each database of a store and reads all its table files.
    ///
    /// @throws IOException if one is corrupt or cannot be read
    public static void verifyStore(Path store) throws IOException {
        for (File each : DiskFamilies.databases(store.toFile())) {
            try (DiskReadOnly database = new DiskReadOnly(each, DiskFamilies.names(each))) {
                database.verify();
            } catch (RocksDBException failure) {
                throw new IOException("RocksDB rejects " + each + ": " + failure.getMessage(), failure);
            }
        }
    }

    /// Whether this is a table file with a wrong checksum. Other files are verified when their database is opened.
    public static boolean isCorrupt(Path file) throws IOException {
        if (!file.toString().endsWith(DiskFamilies.TABLE)) return false;
        try (Options options = new Options(); SstFileReader reader = new SstFileReader(options)) {
            reader.open(file.toString());
            reader.verifyChecksum();
            return false;
        } catch (RocksDBException failure) {
            if (DiskErrors.isCorruption(failure)) return true;
            throw new IOException(file + " cannot be read: " + failure.getMessage(), failure);
        }
    }
}
