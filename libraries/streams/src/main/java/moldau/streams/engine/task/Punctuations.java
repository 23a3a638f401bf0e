package moldau.streams.engine.task;

import java.time.Duration;
import java.time.Instant;
import java.util.PriorityQueue;
import moldau.streams.engine.store.Times;
import moldau.streams.errors.TaskCorruptedException;
import moldau.streams.errors.TaskMigratedException;
import moldau.streams.processor.Cancellable;
import moldau.streams.processor.PunctuationType;
import moldau.streams.processor.Punctuator;

/// The punctuation schedules of a task, by stream time and by wall-clock time.
final class Punctuations {
    private final StreamTask task;
    private final PriorityQueue<Due> byStreamTime = new PriorityQueue<>();
    private final PriorityQueue<Due> byWallClock = new PriorityQueue<>();

    Punctuations(StreamTask task) {
        this.task = task;
    }

    private static final class Due implements Comparable<Due>, Cancellable {
        final String node;
        final Punctuator callback;
        final long intervalMs;
        long atMs;
        boolean cancelled;

        Due(String node, Punctuator callback, long intervalMs, long atMs) {
            this.node = node;
            this.callback = callback;
            this.intervalMs = intervalMs;
            this.atMs = atMs;
        }

        /// Advances to the first scheduled time after `nowMs`, and skips missed intervals.
        void move(long nowMs) {
            atMs = Times.sum(nowMs - (nowMs - atMs) % intervalMs, intervalMs);
        }

        @Override
        public void cancel() {
            cancelled = true;
        }

        @Override
        public int compareTo(Due other) {
            return Long.compare(atMs, other.atMs);
        }
    }

    /// Schedules a punctuator. By stream time it first fires as soon as stream time is known; by wall-clock time it
    /// first fires one interval from now.
    Cancellable schedule(
            String node, Duration interval, PunctuationType type, Punctuator callback) {
        long intervalMs = interval(interval);
        long firstMs = switch (type) {
            case STREAM_TIME -> 0;
            case WALL_CLOCK_TIME -> Times.sum(task.now.wallClockMs, intervalMs);
        };
        return add(new Due(node, callback, intervalMs, firstMs), type);
    }

    Cancellable schedule(String node, Instant start, Duration interval, PunctuationType type,
            Punctuator callback) {
        return add(new Due(node, callback, interval(interval), start.toEpochMilli()), type);
    }

    private static long interval(Duration interval) {
        long intervalMs = interval.toMillis();
        if (intervalMs < 1) {
            throw new IllegalArgumentException(
                    "The punctuation interval must be at least 1 ms, not " + interval);
        }
        return intervalMs;
    }

    private Cancellable add(Due due, PunctuationType type) {
        queue(type).add(due);
        return due;
    }

    private PriorityQueue<Due> queue(PunctuationType type) {
        return type == PunctuationType.STREAM_TIME ? byStreamTime : byWallClock;
    }

    /// Runs the punctuators whose time has come, each at most once however many intervals have passed.
    ///
    /// @return whether anything was called
    boolean call(PunctuationType type, long nowMs) {
        PriorityQueue<Due> queue = queue(type);
        boolean called = false;
        while (!queue.isEmpty() && queue.peek().atMs <= nowMs) {
            Due due = queue.remove();
            if (due.cancelled) continue;
            called = true;
            task.now.set(RecordOrigin.at(nowMs));
            try {
                due.callback.punctuate(nowMs);
            } catch (Failed | TaskCorruptedException | TaskMigratedException already) {
                throw already;
            } catch (Exception thrown) {
                task.now.set(RecordOrigin.at(nowMs));
                task.failures.processing(due.node, null, thrown);
            }
            if (!due.cancelled) {
                due.move(nowMs);
                queue.add(due);
            }
        }
        return called;
    }

    /// Whether a stream-time punctuation has reached its time. Cancelled ones count too.
    boolean isDue(long streamTimeMs) {
        return !byStreamTime.isEmpty() && byStreamTime.peek().atMs <= streamTimeMs;
    }

    void clear() {
        byStreamTime.clear();
        byWallClock.clear();
    }

    /// Returns the time of the next wall-clock punctuation, or `Long.MAX_VALUE` if there is none.
    long nextWallClockMs() {
        return byWallClock.isEmpty() ? Long.MAX_VALUE : byWallClock.peek().atMs;
    }
}
