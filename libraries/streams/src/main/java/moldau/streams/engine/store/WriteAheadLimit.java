package moldau.streams.engine.store;

import java.util.function.LongSupplier;

/// Decides when a database is flushed to free its write-ahead log. Left alone, the log of a few keys that keep changing
/// grows to the size of a write buffer, in each of hundreds of databases.
final class WriteAheadLimit {

    /// Kafka Streams has no such log, but reserves more than this for each database's manifest.
    static final long BYTES_MIN = 3 << 20;
    /// A database that is written faster fills its write buffer soon anyway, and is not slowed down.
    static final long INTERVAL_NANOS = 10_000_000_000L;
    /// The log may grow to this part of the tables.
    private static final int TABLES_DIVISOR = 5;

    private final LongSupplier tableBytes;
    private long loggedBytes;
    private long checkedNanos;

    WriteAheadLimit(LongSupplier tableBytes, long nowNanos) {
        this.tableBytes = tableBytes;
        this.checkedNanos = nowNanos;
    }

    /// Counts a write, and returns whether to flush now.
    boolean isExceededBy(long bytes, long nowNanos) {
        loggedBytes += bytes;
        return nowNanos - checkedNanos >= INTERVAL_NANOS && isExceeded(nowNanos);
    }

    /// Returns whether to flush a database whose task has nothing else to do.
    boolean isExceeded(long nowNanos) {
        if (loggedBytes < BYTES_MIN) return false;
        checkedNanos = nowNanos;
        if (loggedBytes < tableBytes.getAsLong() / TABLES_DIVISOR) return false;
        loggedBytes = 0;
        return true;
    }
}
