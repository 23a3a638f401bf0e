package moldau.streams.engine.store;

import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import moldau.streams.KeyValue;
import moldau.streams.processor.BatchingStateRestoreCallback;

/// Restores a window or session store on disk. Advances the store's stream time before writing a batch, so that no
/// segment is created for entries that a later record would expire. By default a changelog retains records a day longer
/// than its store.
public final class SegmentRestore implements BatchingStateRestoreCallback {
    private final DiskSegments segments;
    private final ToLongFunction<byte[]> timeOfKey;
    private final BiConsumer<DiskDatabase, KeyValue<byte[], byte[]>> put;

    SegmentRestore(DiskSegments segments, ToLongFunction<byte[]> timeOfKey,
            BiConsumer<DiskDatabase, KeyValue<byte[], byte[]>> put) {
        this.segments = segments;
        this.timeOfKey = timeOfKey;
        this.put = put;
    }

    /// Advances the store's stream time to that of a changelog key that will be restored later.
    public void expect(byte[] key) {
        segments.observe(timeOfKey.applyAsLong(key));
    }

    @Override
    public void restoreAll(Collection<KeyValue<byte[], byte[]>> records) {
        for (KeyValue<byte[], byte[]> each : records) expect(each.key);
        for (KeyValue<byte[], byte[]> each : records) {
            DiskDatabase segment = segments.at(timeOfKey.applyAsLong(each.key));
            if (segment != null) put.accept(segment, each);
        }
    }

    @Override
    public void restore(byte[] key, byte[] value) {
        restoreAll(List.of(new KeyValue<>(key, value)));
    }
}
