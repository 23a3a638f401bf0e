package moldau.streams.engine.run;

import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import moldau.client.TopicPartition;
import moldau.streams.engine.clients.PolledRecords;
import moldau.streams.engine.clients.TaskConsumer;

/// Reads the topic of a global table once more, to learn which keys it still has. Tasks are reading the table, so it
/// cannot be emptied when it has missed tombstones. The keys that the topic lacks are deleted from it instead.
final class GlobalTableSweep implements AutoCloseable {

    /// The keys' hashes may take this part of the heap.
    private static final int HEAP_DIVISOR = 16;
    private static final Duration POLL = Duration.ofMillis(20);

    final String store;
    private final TaskConsumer consumer;
    private final Set<TopicPartition> inputs;
    private long[] hashes = new long[1 << 10];
    private int count;

    enum Progress { READING, COMPLETE, TOO_MANY_KEYS }

    /// @param consumer is closed with the sweep
    GlobalTableSweep(String store, Set<TopicPartition> inputs, TaskConsumer consumer) {
        this.store = store;
        this.inputs = inputs;
        this.consumer = consumer;
        consumer.assign(inputs);
        inputs.forEach(consumer::seekToBeginning);
    }

    /// Polls once. The sweep is complete when it has come to the end, and as far as the table's own reader.
    Progress step(TaskConsumer ofTable) {
        for (PolledRecords polled : consumer.poll(POLL)) {
            for (var each : polled.records()) {
                if (count == hashes.length && !grow()) return Progress.TOO_MANY_KEYS;
                if (each.key() != null) hashes[count++] = hash(each.key());
            }
        }
        // While the lag is unknown, position() could block on an offset lookup.
        boolean isComplete = inputs.stream().allMatch(each -> consumer.lag(each) == 0 && ofTable.lag(each) >= 0
                && consumer.position(each) >= ofTable.position(each));
        if (isComplete) Arrays.sort(hashes, 0, count);
        return isComplete ? Progress.COMPLETE : Progress.READING;
    }

    private boolean grow() {
        long bytesMax = Math.min(Integer.MAX_VALUE, Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
        if (2L * count * Long.BYTES > bytesMax) return false;
        hashes = Arrays.copyOf(hashes, 2 * count);
        return true;
    }

    /// Whether a complete sweep has not met the key. Equal hashes can only keep a key, and never delete one.
    boolean lacks(byte[] key) {
        return Arrays.binarySearch(hashes, 0, count, hash(key)) < 0;
    }

    private static long hash(byte[] key) {
        var high = new CRC32();
        var low = new CRC32C();
        high.update(key);
        low.update(key);
        return high.getValue() << Integer.SIZE | low.getValue();
    }

    @Override
    public void close() {
        consumer.close();
    }
}
