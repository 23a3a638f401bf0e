package moldau.streams.processor.assignment;

import java.util.Collection;
import java.util.Map;
import moldau.client.common.Configurable;
import moldau.client.consumer.ConsumerPartitionAssignor.GroupAssignment;
import moldau.client.consumer.ConsumerPartitionAssignor.GroupSubscription;

/// Assigns active and standby tasks to instances. It is called on the thread that leads the group. The library chooses
/// the thread within each instance.
public interface TaskAssignor extends Configurable {
    /// The ways in which an assignment can be invalid.
    enum AssignmentError {
        NONE,
        ACTIVE_TASK_ASSIGNED_MULTIPLE_TIMES,
        /// A stateless task is assigned as a standby.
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

    /// Computes the assignment.
    ///
    /// @throws moldau.streams.errors.TaskAssignmentException to keep the current assignment and try again later
    TaskAssignment assign(ApplicationState applicationState);

    /// Receives the final assignment of each thread. If the assignment is invalid, the threads shut down.
    default void onAssignmentComputed(
            GroupAssignment assignment, GroupSubscription subscription, AssignmentError error) {}

    @Override
    default void configure(Map<String, ?> configs) {}
}
