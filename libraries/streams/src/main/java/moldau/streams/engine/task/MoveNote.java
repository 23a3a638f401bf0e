package moldau.streams.engine.task;

import java.util.Map;
import moldau.streams.processor.TaskId;

/// The progress of a state transfer to an instance that does not own the task yet. That instance cannot commit for the
/// task's inputs, so it commits the progress to a separate group, under one of the task's changelog partitions.
public record MoveNote(TaskId task, RestoreStatus filling) {
    private static final String SUB_TOPOLOGY = "moldau.task";

    /// Returns the id of the group for progress reports. It has no members, and exists only during state transfers.
    public static String group(String applicationId) {
        return applicationId + "-moldau-moves";
    }

    public String text(long wallMs) {
        return filling.noted(new CommitMetadata(-1, Map.of(SUB_TOPOLOGY, (long) task.subtopology())).write(), wallMs);
    }

    /// @return null if the commit metadata has no progress report, or only an outdated one
    public static MoveNote read(int partition, String text, long wallMs) {
        Long subTopology = CommitMetadata.read(text).notes().get(SUB_TOPOLOGY);
        RestoreStatus filling = RestoreStatus.read(text, wallMs);
        if (subTopology == null || filling == null) return null;
        return new MoveNote(new TaskId(subTopology.intValue(), partition), filling);
    }
}
