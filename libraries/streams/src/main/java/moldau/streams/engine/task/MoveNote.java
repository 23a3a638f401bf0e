package moldau.streams.engine.task;

import java.util.Map;
import moldau.streams.processor.TaskId;

/// How far the state of a task is on its way to an instance that does not run it yet. That instance cannot commit for
/// the task's inputs, so it notes this in a group of its own, at a changelog of the task.
public record MoveNote(TaskId task, Filling filling) {
    private static final String SUB_TOPOLOGY = "moldau.task";

    /// It has no members, and is there only while state moves.
    public static String group(String applicationId) {
        return applicationId + "-moldau-moves";
    }

    public String text(long wallMs) {
        return filling.noted(new CommittedText(-1, Map.of(SUB_TOPOLOGY, (long) task.subtopology())).write(), wallMs);
    }

    /// @return null if it is none, or an old one
    public static MoveNote read(int partition, String text, long wallMs) {
        Long subTopology = CommittedText.read(text).notes().get(SUB_TOPOLOGY);
        Filling filling = Filling.read(text, wallMs);
        if (subTopology == null || filling == null) return null;
        return new MoveNote(new TaskId(subTopology.intValue(), partition), filling);
    }
}
