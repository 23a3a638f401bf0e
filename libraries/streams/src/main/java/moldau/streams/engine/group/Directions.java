package moldau.streams.engine.group;

import java.util.Set;
import moldau.streams.processor.TaskId;

/// Moldau's additions to a thread's assignment. They are appended to its user data, where Kafka Streams ignores them.
///
/// @param coming the tasks that the instance will run once it has their state and their current owners have revoked
///     them
public record Directions(Leave leave, Set<TaskId> coming) {
    public static final Directions NONE = new Directions(Leave.UNHEARD, Set.of());

    /// The leader's response to an instance that wants to hand over its tasks. Ordinals are serialized.
    public enum Leave {
        /// The instance has not requested a handover, or no other instance will take its tasks while it is a member.
        UNHEARD,
        /// The instance should wait, because its tasks are being moved to other instances.
        WAIT,
        /// The instance can leave, because it has no tasks left to hand over.
        GO
    }
}
