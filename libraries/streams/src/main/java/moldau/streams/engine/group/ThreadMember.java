package moldau.streams.engine.group;

import java.util.Set;
import moldau.client.TopicPartition;

/// A thread of the application, as the leader sees it.
///
/// @param memberId in the group
/// @param owned partitions that it reads and has not been told to give up
record ThreadMember(
        String memberId, ThreadSubscription subscription, Set<TopicPartition> owned, Announcement announcement) {
    ThreadMember(String memberId, ThreadSubscription subscription, Set<TopicPartition> owned) {
        this(memberId, subscription, owned, Announcement.of(subscription.tags()));
    }

    /// Whether the task is this thread's, though it may still wait for its stores.
    boolean runs(AssignableTask task) {
        return processes(task) || owned.containsAll(task.inputs());
    }

    boolean processes(AssignableTask task) {
        return subscription.offsetSums().getOrDefault(task.id(), 0L) == ThreadSubscription.RUNNING;
    }

    /// Whether it has the task on standby, and keeps up with it.
    boolean isReadyFor(AssignableTask task) {
        return announcement.ready().contains(task.id());
    }
}
