package moldau.client.engine.producer;

/// The hash that maps keys to partitions. All Kafka clients must use the same one, or equal keys would go to different
/// partitions. It is Austin Appleby's MurmurHash2, with 32 bits and the seed 0x9747b28c.
public final class Murmur2 {
    private static final int SEED = 0x9747b28c;
    private static final int M = 0x5bd1e995;
    private static final int R = 24;

    private Murmur2() {}

    /// Returns the partition of `key` in a topic with `count` partitions.
    public static int partition(byte[] key, int count) {
        return (hash(key) & Integer.MAX_VALUE) % count;
    }

    /// Returns the whole hash, which may be negative.
    public static int hash(byte[] bytes) {
        int h = SEED ^ bytes.length;
        int whole = bytes.length & ~3;
        for (int i = 0; i < whole; i += 4) {
            int k = (bytes[i] & 0xff) | (bytes[i + 1] & 0xff) << 8
                    | (bytes[i + 2] & 0xff) << 16 | bytes[i + 3] << 24;
            k *= M;
            k ^= k >>> R;
            k *= M;
            h *= M;
            h ^= k;
        }
        int rest = bytes.length - whole;
        if (rest > 2) h ^= (bytes[whole + 2] & 0xff) << 16;
        if (rest > 1) h ^= (bytes[whole + 1] & 0xff) << 8;
        if (rest > 0) {
            h ^= bytes[whole] & 0xff;
            h *= M;
        }
        h ^= h >>> 13;
        h *= M;
        return h ^ h >>> 15;
    }
}
