package moldau.streams.processor.assignment;

import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import moldau.streams.processor.TaskId;

/// The tasks that are assigned to one instance.
public class KafkaStreamsAssignment {
    private final ProcessId processId;
    private final Map<TaskId, AssignedTask> tasks;
    private final Instant followupRebalanceDeadline;

    /// An active or a standby task.
    public static class AssignedTask {
        private final TaskId id;
        private final Type taskType;

        public enum Type {
            ACTIVE,
            STANDBY
        }

        public AssignedTask(TaskId id, Type taskType) {
            this.id = id;
            this.taskType = taskType;
        }

        public TaskId id() {
            return id;
        }

        public Type type() {
            return taskType;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof AssignedTask that && id.equals(that.id) && taskType == that.taskType;
        }

        @Override
        public int hashCode() {
            return Objects.hash(id, taskType);
        }

        @Override
        public String toString() {
            return id + " " + taskType;
        }
    }

    private KafkaStreamsAssignment(ProcessId processId, Map<TaskId, AssignedTask> tasks, Instant deadline) {
        this.processId = processId;
        this.tasks = tasks;
        this.followupRebalanceDeadline = deadline;
    }

    public static KafkaStreamsAssignment of(ProcessId processId, Set<AssignedTask> assignment) {
        Map<TaskId, AssignedTask> tasks = new TreeMap<>();
        for (AssignedTask each : assignment) {
            if (tasks.put(each.id(), each) != null) {
                throw new IllegalStateException("Task " + each.id()
                        + " cannot be both active and standby on one instance");
            }
        }
        return new KafkaStreamsAssignment(processId, tasks, null);
    }

    /// Returns the same tasks, and makes the instance trigger another rebalance at this time.
    public KafkaStreamsAssignment withFollowupRebalance(Instant rebalanceDeadline) {
        return new KafkaStreamsAssignment(processId, tasks, rebalanceDeadline);
    }

    public ProcessId processId() {
        return processId;
    }

    public Map<TaskId, AssignedTask> tasks() {
        return Collections.unmodifiableMap(tasks);
    }

    public void assignTask(AssignedTask newTask) {
        tasks.put(newTask.id(), newTask);
    }

    public void removeTask(AssignedTask removedTask) {
        tasks.remove(removedTask.id());
    }

    public Optional<Instant> followupRebalanceDeadline() {
        return Optional.ofNullable(followupRebalanceDeadline);
    }

    @Override
    public String toString() {
        return processId + ": " + tasks.values();
    }
}
