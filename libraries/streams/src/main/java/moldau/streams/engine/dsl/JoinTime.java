package moldau.streams.engine.dsl;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import moldau.streams.processor.TaskId;

/// The time of a join of two streams, which both sides of a task advance.
final class JoinTime {
    /// The largest timestamp that reached either side.
    long stream = -1;
    /// No record without a partner is older than this.
    long oldestUnmatched = Long.MAX_VALUE;
    /// Until then nobody looks for records that remained without a partner.
    long nextWallClockMs;

    void advance(long timestamp) {
        stream = Math.max(stream, timestamp);
    }

    /// The times of a join in all tasks of this process.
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
