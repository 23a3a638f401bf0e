package moldau.streams.engine.store;

import java.util.List;
import moldau.streams.KeyValue;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDBException;
import org.slf4j.LoggerFactory;

/// Compresses the tables of a database that restores large values, until it is closed.
///
/// If such values compress well, Kafka Streams holds a thousand of them on the heap, overfills a memtable with them,
/// and so flushes fewer outdated versions. Restoring within a budget would otherwise take more disk than that.
final class RestoreCompression {

    /// A value of this size has a block to itself, so a lookup decompresses little else.
    private static final int VALUE_BYTES_MIN = 8 << 10;

    private RestoreCompression() {}

    static boolean pays(List<KeyValue<byte[], byte[]>> entries) {
        int large = 0;
        for (var each : entries) if (each.value != null && each.value.length >= VALUE_BYTES_MIN) large++;
        return large > entries.size() / 2;
    }

    static void enable(DiskFamilies families) {
        try {
            // RocksDB's builder passes the Java name of a compression type, which its native code refuses.
            var options = MutableColumnFamilyOptions.class.getDeclaredConstructor(String[].class, String[].class);
            options.setAccessible(true);
            families.db.setOptions(families.data,
                    options.newInstance(new String[] {"compression"}, new String[] {"kLZ4Compression"}));
        } catch (ReflectiveOperationException | RocksDBException | RuntimeException refused) {
            LoggerFactory.getLogger(RestoreCompression.class)
                    .info("The tables in {} stay uncompressed: {}", families.db.getName(), refused.toString());
        }
    }
}
