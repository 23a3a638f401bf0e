package moldau.streams.engine.store;

import java.util.Arrays;
import moldau.client.common.utils.Bytes;
import moldau.streams.kstream.Windowed;
import moldau.streams.kstream.internals.TimeWindow;

/// A window's key as changelogs and caches have it: `key, i64 start, i32 counter`.
final class WindowKey {
    static final int SUFFIX_BYTES = 12;

    private WindowKey() {}

    static Bytes of(Bytes key, long start, int counter) {
        byte[] bytes = Arrays.copyOf(key.get(), key.get().length + SUFFIX_BYTES);
        Longs.put(bytes, key.get().length, start);
        Longs.putInt(bytes, key.get().length + 8, counter);
        return Bytes.wrap(bytes);
    }

    static Bytes key(byte[] bytes) {
        return Bytes.wrap(Arrays.copyOf(bytes, bytes.length - SUFFIX_BYTES));
    }

    static long start(byte[] bytes) {
        assert bytes.length >= SUFFIX_BYTES : bytes.length + " bytes are no key of a window";
        return Longs.at(bytes, bytes.length - SUFFIX_BYTES);
    }

    static int counter(byte[] bytes) {
        return Longs.intAt(bytes, bytes.length - 4);
    }

    /// Builds a windowed key from a start time and the window size. An end that would overflow becomes
    /// `Long.MAX_VALUE`.
    static <K> Windowed<K> windowed(K key, long start, long sizeMs) {
        return new Windowed<>(key, TimeWindow.ofSize(start, Math.max(1, sizeMs)));
    }
}
