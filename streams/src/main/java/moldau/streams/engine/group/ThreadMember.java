package moldau.streams.engine.group;

import java.util.Set;
import moldau.client.TopicPartition;

/// A thread of the application, as the leader sees it.
///
/// @param memberId in the group
/// @param owned partitions that it reads and has not been told to give up
record ThreadMember(String memberId, ThreadSubscription subscription, Set<TopicPartition> owned) {
    boolean runs(AssignableTask task) {
        return subscription.offsetSums().getOrDefault(task.id(), 0L) == ThreadSubscription.RUNNING
                || owned.containsAll(task.inputs());
    }
}
