package moldau.streams.engine.store;

import java.util.Arrays;
import moldau.client.common.utils.Bytes;
import moldau.streams.kstream.Windowed;
import moldau.streams.kstream.internals.SessionWindow;

/// The key formats of time-ordered stores, which emit-on-close scans by time:
///
/// ```
/// i8 0, i64 start, key, i32 counter      a window
/// i8 0, i64 end, i64 start, key          a session
/// i8 1, the key that changelogs have     an index of windows and sessions by key, without value
/// ```
final class TimeFirst {
    static final byte[] NO_VALUE = {};

    private static final int WINDOW_HEAD = 9;
    private static final int SESSION_HEAD = 17;

    private TimeFirst() {}

    static byte[] window(Bytes key, long start, int counter) {
        byte[] bytes = new byte[WINDOW_HEAD + key.get().length + 4];
        Longs.put(bytes, 1, start);
        System.arraycopy(key.get(), 0, bytes, WINDOW_HEAD, key.get().length);
        Longs.putInt(bytes, bytes.length - 4, counter);
        return bytes;
    }

    static Windowed<Bytes> window(Bytes timeFirst, long sizeMs) {
        byte[] bytes = timeFirst.get();
        return WindowKey.windowed(
                Bytes.wrap(Arrays.copyOfRange(bytes, WINDOW_HEAD, bytes.length - 4)),
                Longs.at(bytes, 1), sizeMs);
    }

    static byte[] session(Windowed<Bytes> session) {
        byte[] key = session.key().get();
        byte[] bytes = new byte[SESSION_HEAD + key.length];
        Longs.put(bytes, 1, session.window().end());
        Longs.put(bytes, 9, session.window().start());
        System.arraycopy(key, 0, bytes, SESSION_HEAD, key.length);
        return bytes;
    }

    static Windowed<Bytes> session(Bytes timeFirst) {
        byte[] bytes = timeFirst.get();
        return new Windowed<>(Bytes.wrap(Arrays.copyOfRange(bytes, SESSION_HEAD, bytes.length)),
                new SessionWindow(Longs.at(bytes, 9), Longs.at(bytes, 1)));
    }

    /// Returns a bound that sorts before all keys with this time, and after all earlier ones.
    static byte[] from(long time) {
        byte[] bytes = new byte[WINDOW_HEAD];
        Longs.put(bytes, 1, time);
        return bytes;
    }

    /// Returns a bound that sorts after all keys with this time.
    static byte[] after(long time) {
        return time == Long.MAX_VALUE ? new byte[] {1} : from(time + 1);
    }

    static byte[] index(Bytes logged) {
        byte[] bytes = new byte[1 + logged.get().length];
        bytes[0] = 1;
        System.arraycopy(logged.get(), 0, bytes, 1, logged.get().length);
        return bytes;
    }

    /// Extracts the changelog key from an index key.
    static byte[] logged(Bytes index) {
        return Arrays.copyOfRange(index.get(), 1, index.get().length);
    }
}
