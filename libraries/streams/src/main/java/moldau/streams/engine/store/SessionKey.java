package moldau.streams.engine.store;

import java.util.Arrays;
import moldau.client.common.utils.Bytes;
import moldau.streams.kstream.Windowed;
import moldau.streams.kstream.internals.SessionWindow;

/// A session's key as changelogs and caches have it: `key, i64 end, i64 start`.
final class SessionKey {
    static final int SUFFIX_BYTES = 16;
    /// The start and end time in the marker key that [#ofAll] returns, which no real session has.
    static final long ALL = -1;

    private SessionKey() {}

    /// Returns the marker key under which a cache records that it holds all sessions of a key.
    ///
    /// @param keyLength the length of the plain key within `key`, which may have a session suffix
    static byte[] ofAll(byte[] key, int keyLength) {
        byte[] bytes = Arrays.copyOf(key, keyLength + SUFFIX_BYTES);
        Arrays.fill(bytes, keyLength, bytes.length, (byte) ALL);
        return bytes;
    }

    static Bytes of(Windowed<Bytes> session) {
        byte[] key = session.key().get();
        byte[] bytes = Arrays.copyOf(key, key.length + SUFFIX_BYTES);
        Longs.put(bytes, key.length, session.window().end());
        Longs.put(bytes, key.length + 8, session.window().start());
        return Bytes.wrap(bytes);
    }

    static long end(byte[] bytes) {
        return Longs.at(bytes, bytes.length - 16);
    }

    static long start(byte[] bytes) {
        return Longs.at(bytes, bytes.length - 8);
    }

    static Windowed<Bytes> read(byte[] bytes) {
        int length = bytes.length - SUFFIX_BYTES;
        assert length >= 0 : bytes.length + " bytes are no key of a session";
        return new Windowed<>(Bytes.wrap(Arrays.copyOf(bytes, length)),
                new SessionWindow(Longs.at(bytes, length + 8), Longs.at(bytes, length)));
    }
}
