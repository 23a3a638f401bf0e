package moldau.streams.engine.run;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import moldau.streams.errors.ProcessorStateException;
import moldau.streams.processor.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Counts how often corrupt stores are restored, so that a broken disk ends in an error and not in endless restores.
final class Rebuilds {
    private static final Logger LOG = LoggerFactory.getLogger(Rebuilds.class);
    private static final int COUNT_MAX = 10;
    private static final long PERIOD_MS = 3_600_000;

    /// When each task's stores were found corrupt, within the last period.
    private final Map<TaskId, Deque<Long>> times = new HashMap<>();

    /// @throws ProcessorStateException if this task's stores have been corrupt too often within the period
    void note(TaskId task, ProcessorStateException found, long nowMs) {
        Deque<Long> its = times.computeIfAbsent(task, _ -> new ArrayDeque<>());
        its.removeIf(each -> nowMs - each > PERIOD_MS);
        if (its.size() >= COUNT_MAX) {
            throw new ProcessorStateException("Stores of task " + task + " were corrupt more than " + COUNT_MAX
                    + " times within an hour. Check the disk of state.dir and the memory of this machine.", found);
        }
        its.add(nowMs);
        LOG.warn("Task {}: {}", task, found.getMessage());
    }
}
