package moldau.streams.engine.run;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import moldau.client.TopicPartition;
import moldau.streams.processor.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Detects that a changelog was truncated while its task wrote to it. Each record takes a new offset, so a log that
/// has grown by less than what was written has lost records. Only the tasks' thread uses it.
final class ChangelogWrites {
    private static final Logger LOG = LoggerFactory.getLogger(ChangelogWrites.class);

    private final Map<TopicPartition, Count> counts = new HashMap<>();

    /// The records that a task has sent to one changelog after `lastOffset`.
    static final class Count {
        private final TaskId task;
        private long lastOffset = -1;
        private long sent;

        private Count(TaskId task) {
            this.task = task;
        }

        void add() {
            sent++;
        }

        void startAfter(long offset) {
            lastOffset = offset;
            sent = 0;
        }
    }

    Count of(TaskId task, TopicPartition changelog) {
        return counts.computeIfAbsent(changelog, _ -> new Count(task));
    }

    boolean belongsTo(TopicPartition changelog, Set<TaskId> tasks) {
        return counts.containsKey(changelog) && tasks.contains(counts.get(changelog).task);
    }

    /// Takes the offsets of a flush, and returns the tasks whose changelogs have lost records.
    ///
    /// @param isComplete whether every record that was sent has got an offset
    Set<TaskId> flushed(Map<TopicPartition, Long> lastOffsets, boolean isComplete) {
        Set<TaskId> truncated = new TreeSet<>();
        counts.forEach((changelog, count) -> {
            Long last = lastOffsets.get(changelog);
            if (isComplete && last != null && count.sent > 0 && last < count.lastOffset + count.sent) {
                LOG.warn("{} was truncated: task {} wrote {} records after offset {}, but the last has offset {}",
                        changelog, count.task, count.sent, count.lastOffset, last);
                truncated.add(count.task);
            }
            count.startAfter(last == null ? count.lastOffset : last);
        });
        return truncated;
    }
}
