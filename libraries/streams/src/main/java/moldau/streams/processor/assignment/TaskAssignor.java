package moldau.streams.processor.assignment;

import java.util.Collection;
import java.util.Map;
import moldau.client.common.Configurable;
import moldau.client.consumer.ConsumerPartitionAssignor.GroupAssignment;
import moldau.client.consumer.ConsumerPartitionAssignor.GroupSubscription;

/// Decides which instance runs which task, and which keep copies. It is called on the thread that leads the group.
/// Which thread of an instance gets a task is not its matter.
public interface TaskAssignor extends Configurable {
    /// What is wrong with an assignment.
    enum AssignmentError {
        NONE,
        ACTIVE_TASK_ASSIGNED_MULTIPLE_TIMES,
        /// A task without state is to stand by.
        INVALID_STANDBY_TASK,
        /// An instance has no assignment, not even an empty one.
        MISSING_PROCESS_ID,
        UNKNOWN_PROCESS_ID,
        UNKNOWN_TASK_ID
    }

    /// The assignments of all instances.
    class TaskAssignment {
        private final Collection<KafkaStreamsAssignment> assignments;

        public TaskAssignment(Collection<KafkaStreamsAssignment> assignments) {
            this.assignments = assignments;
        }

        public Collection<KafkaStreamsAssignment> assignment() {
            return assignments;
        }
    }

    /// @throws moldau.streams.errors.TaskAssignmentException to leave tasks where they are, and be asked again
    TaskAssignment assign(ApplicationState applicationState);

    /// Hears what the threads are told. After an error they are told to end.
    default void onAssignmentComputed(
            GroupAssignment assignment, GroupSubscription subscription, AssignmentError error) {}

    @Override
    default void configure(Map<String, ?> configs) {}
}
