package moldau.broker.coordinator;

import java.util.HashMap;
import java.util.Map;
import java.util.zip.CRC32C;
import moldau.wire.batch.Records;

/// Estimates the heap that a coordinator's state takes, from the size of the latest record of each key.
final class HeapEstimate {
    /// The object headers and map entries of one committed offset, and its entry in this estimate.
    private static final int BYTES_PER_KEY = 160;
    /// A decoded record takes about this many times its size in the log.
    private static final int EXPANSION = 2;

    private final Map<Integer, Integer> sizeByKeyHash = new HashMap<>();
    private final CRC32C hash = new CRC32C();
    private long recordBytes;

    /// Counts the current record in place of the previous one with its key.
    void add(Records records) {
        hash.reset();
        hash.update(records.key());
        int key = (int) hash.getValue();
        Integer replaced = records.hasValue() ? sizeByKeyHash.put(key, records.size()) : sizeByKeyHash.remove(key);
        recordBytes += (records.hasValue() ? records.size() : 0) - (replaced == null ? 0 : replaced);
    }

    long bytes() {
        return (long) BYTES_PER_KEY * sizeByKeyHash.size() + EXPANSION * recordBytes;
    }
}
