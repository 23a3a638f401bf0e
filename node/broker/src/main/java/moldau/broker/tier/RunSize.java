package moldau.broker.tier;

/// How many bytes of a partition are downloaded at once.
///
/// The [RunCache] keeps a run only for a short time, and the part that was not read by then is downloaded again. So
/// after a run was dropped unfinished, runs are only as large as what the partition's readers take in that time.
final class RunSize {
    static final int BYTES_MIN = 64 << 10;

    private final int bytesMax;
    private int bytes;
    private long countedSinceMs;
    private long servedBytes;

    RunSize(int bytesMax) {
        this.bytesMax = bytesMax;
        this.bytes = bytesMax;
    }

    /// Whether the readers keep up with whole runs, so that it pays to download ahead of them.
    boolean isFull() {
        return bytes == bytesMax;
    }

    /// @param fetchBytes what the waiting reader takes at once
    int bytesFor(int fetchBytes) {
        if (isFull()) return bytesMax;
        // With a power of two, each download ends where a larger or smaller one would begin.
        return Math.min(bytesMax, Integer.highestOneBit(Math.max(BYTES_MIN, Math.max(bytes, fetchBytes))));
    }

    void served(int count, long nowMs) {
        if (servedBytes == 0 || nowMs - countedSinceMs > RunCache.UNREAD_KEPT_MS) {
            countedSinceMs = nowMs;
            servedBytes = 0;
        }
        // The first fetch of a period says nothing about how soon the next one comes.
        if (servedBytes > 0) bytes = Math.clamp(servedBytes + count, bytes, bytesMax);
        servedBytes += count;
    }

    void droppedUnfinished() {
        bytes = 0;
    }
}
