package moldau.proxy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Predicate;

/// Keeps the readings of recent pages, so that the next page needs no new consumer and gets the records that were
/// fetched ahead. It is only a cache: a cursor also works without it. Thread-safe.
final class RestingReadings implements AutoCloseable {
    private static final long REST_NANOS = Duration.ofSeconds(5).toNanos();
    /// Each has a thread and connections.
    private static final int COUNT_MAX = 16;
    /// Together they take at most this part of the services' memory, which leaves most of each use to requests.
    private static final int MEMORY_DIVISOR = 16;

    /// Who may go on with a reading, and by which query.
    ///
    /// @param address of the caller, by which brokers have authorized the consumer
    /// @param partitions as in the query; null for all
    private record Key(ProxyCaller caller, String address, String topic, String partitions, String cursor) {
        Key(ProxyCall call, String partitions, String cursor) {
            this(call.caller(), call.address(), call.topic(), partitions, cursor);
        }
    }

    private record Resting(TopicReading reading, long bytes, long sinceNanos) {}

    /// The oldest first.
    private final SequencedMap<Key, Resting> all = new LinkedHashMap<>();
    private long bytes;
    private boolean isClosed;

    /// Returns a reading as [TopicReading#TopicReading] does. It belongs to the caller, who keeps or closes it.
    TopicReading open(ProxyCall call, String partitions, String from) {
        Resting resting = remove(new Key(call, partitions, from));
        boolean isResumed = false;
        try {
            isResumed = resting != null && resting.reading.resume(call);
        } finally {
            if (resting != null && !isResumed) resting.reading.close();
        }
        return isResumed ? resting.reading : new TopicReading(call, partitions, from);
    }

    private synchronized Resting remove(Key key) {
        Resting resting = all.remove(key);
        if (resting != null) bytes -= resting.bytes;
        return resting;
    }

    /// Takes over a reading whose page is complete.
    ///
    /// @param from what a request for the next page will have as its offset
    void keep(ProxyCall call, String partitions, String from, TopicReading reading) {
        long bytesMax = call.http().memory().totalBytes() / MEMORY_DIVISOR;
        var key = new Key(call, partitions, from);
        var resting = new Resting(reading, reading.restingBytes(), System.nanoTime());
        if (!reading.rest() || resting.bytes > bytesMax || !add(key, resting)) reading.close();
        closeOldest(_ -> isClosed || all.size() > COUNT_MAX || bytes > bytesMax);
    }

    private synchronized boolean add(Key key, Resting resting) {
        if (all.putIfAbsent(key, resting) != null) return false;
        bytes += resting.bytes;
        return true;
    }

    void closeIdle() {
        closeOldest(each -> System.nanoTime() - each.sinceNanos >= REST_NANOS);
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        closeOldest(_ -> true);
    }

    /// Closing waits for a consumer's thread, so it happens without the lock.
    private void closeOldest(Predicate<Resting> isDue) {
        List<Resting> due = new ArrayList<>();
        synchronized (this) {
            while (!all.isEmpty() && isDue.test(all.firstEntry().getValue())) {
                due.add(remove(all.firstEntry().getKey()));
            }
        }
        for (Resting each : due) each.reading.close();
    }
}
