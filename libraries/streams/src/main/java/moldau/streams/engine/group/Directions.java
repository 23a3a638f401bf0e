package moldau.streams.engine.group;

import java.util.Set;
import moldau.streams.processor.TaskId;

/// What the leader tells an instance beyond what Kafka Streams does. It travels behind the assignment, where others
/// do not look.
///
/// @param coming tasks that the instance is to run once it has their state and others have let go of them
public record Directions(Leave leave, Set<TaskId> coming) {
    public static final Directions NONE = new Directions(Leave.UNHEARD, Set.of());

    /// The answer to an instance that is leaving. The order is that of their numbers in the protocol.
    public enum Leave {
        /// Nobody will take its tasks while it is here, or it has not asked.
        UNHEARD,
        /// Its tasks are on their way to others.
        WAIT,
        /// It has nothing any more that anybody is going to take.
        GO
    }
}
