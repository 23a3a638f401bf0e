package moldau.streams.errors;

import java.util.Set;
import moldau.client.consumer.InvalidOffsetException;
import moldau.streams.processor.TaskId;

/// The state of some tasks disagrees with their changelogs. The library handles this by deleting and restoring the
/// state.
public class TaskCorruptedException extends StreamsException {
    private static final long serialVersionUID = 1;

    private final transient Set<TaskId> corruptedTasks;

    public TaskCorruptedException(Set<TaskId> corruptedTasks) {
        super(message(corruptedTasks));
        this.corruptedTasks = corruptedTasks;
    }

    public TaskCorruptedException(Set<TaskId> corruptedTasks, InvalidOffsetException cause) {
        super(message(corruptedTasks), cause);
        this.corruptedTasks = corruptedTasks;
    }

    public TaskCorruptedException(Set<TaskId> corruptedTasks, ProcessorStateException cause) {
        super(message(corruptedTasks), cause);
        this.corruptedTasks = corruptedTasks;
    }

    private static String message(Set<TaskId> tasks) {
        return "Tasks " + tasks + " have corrupt stores, and restore them from the beginning";
    }

    public Set<TaskId> corruptedTasks() {
        return corruptedTasks;
    }
}
