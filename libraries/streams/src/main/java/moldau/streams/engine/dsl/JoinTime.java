package moldau.streams.engine.dsl;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import moldau.streams.processor.TaskId;

/// The time tracker of a stream-stream join, which both sides share within a task.
final class JoinTime {
    /// The largest timestamp that reached either side.
    long stream = -1;
    /// A lower bound of the timestamps of unmatched records.
    long oldestUnmatched = Long.MAX_VALUE;
    /// The wall-clock time before which the store of unmatched records is not scanned again.
    long nextWallClockMs;

    void advance(long timestamp) {
        stream = Math.max(stream, timestamp);
    }

    /// The time trackers of one join, by task.
    static final class Shared {
        private final Map<TaskId, JoinTime> tasks = new ConcurrentHashMap<>();

        JoinTime of(TaskId task) {
            return tasks.computeIfAbsent(task, _ -> new JoinTime());
        }

        void close(TaskId task) {
            tasks.remove(task);
        }
    }
}
