package moldau.streams.engine.group;

import java.util.Set;
import moldau.client.TopicPartition;
import moldau.streams.processor.TaskId;

/// A task as the leader sees it.
///
/// @param inputs it reads
/// @param isStateful whether it has stores that a changelog restores
/// @param endOffsetSum of its changelogs; [#UNKNOWN] if they could not be asked
public record AssignableTask(TaskId id, Set<TopicPartition> inputs, boolean isStateful, long endOffsetSum) {
    public static final long UNKNOWN = -1;
}
