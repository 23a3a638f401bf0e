package moldau.streams.engine.dsl;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// MurmurHash3 by Austin Appleby, 128 bits for 64-bit machines. Foreign-key joins use it to detect that the left row
/// has changed since it sent its subscription.
final class Murmur3 {
    private static final VarHandle LONG =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long C1 = 0x87c37b91114253d5L;
    private static final long C2 = 0x4cf5ad432745937fL;
    /// The seed must match that of Kafka Streams, because the hashes are written to topics.
    private static final int SEED = 104729;

    private Murmur3() {
    }

    /// @return 16 bytes, big-endian
    static byte[] hash(byte[] data) {
        long h1 = SEED;
        long h2 = SEED;
        int whole = data.length & ~15;
        for (int i = 0; i < whole; i += 16) {
            h1 ^= mix1((long) LONG.get(data, i));
            h1 = (Long.rotateLeft(h1, 27) + h2) * 5 + 0x52dce729;
            h2 ^= mix2((long) LONG.get(data, i + 8));
            h2 = (Long.rotateLeft(h2, 31) + h1) * 5 + 0x38495ab5;
        }
        h1 ^= mix1(tail(data, whole, Math.min(data.length, whole + 8)));
        h2 ^= mix2(tail(data, whole + 8, data.length));
        h1 ^= data.length;
        h2 ^= data.length;
        h1 += h2;
        h2 += h1;
        h1 = finish(h1);
        h2 = finish(h2);
        h1 += h2;
        h2 += h1;
        return ByteBuffer.allocate(16).putLong(h1).putLong(h2).array();
    }

    private static long mix1(long k) {
        return Long.rotateLeft(k * C1, 31) * C2;
    }

    private static long mix2(long k) {
        return Long.rotateLeft(k * C2, 33) * C1;
    }

    private static long tail(byte[] data, int from, int to) {
        long k = 0;
        for (int i = to - 1; i >= from; i--) {
            k = k << 8 | data[i] & 0xff;
        }
        return k;
    }

    private static long finish(long hash) {
        long h = (hash ^ hash >>> 33) * 0xff51afd7ed558ccdL;
        h = (h ^ h >>> 33) * 0xc4ceb9fe1a85ec53L;
        return h ^ h >>> 33;
    }
}
