package moldau.client.engine.group;

import java.util.Collection;
import moldau.client.TopicPartition;

/// The interface through which a group member changes the consumer's assignment. It is called on the consumer's thread,
/// and propagates the rebalance listener's exceptions.
public interface HeldPartitions {
    /// Returns the currently assigned partitions.
    Collection<TopicPartition> owned();

    /// Replaces the assignment.
    ///
    /// @param taken runs once the assignment is applied, which is in a later poll if the listener throws
    void take(Collection<TopicPartition> partitions, Runnable taken);

    /// Revokes all partitions, with a last chance to commit.
    void giveUp();

    /// Does what [#giveUp] does, but keeps the partitions of these topics.
    void keepOnly(Collection<String> topics);

    /// Drops all partitions as lost, because other members may already own them.
    void lose();

    /// Whether commits are on their way that would fail if the member went on to another generation now. The member
    /// asks in each poll until this is false, which it is after a few seconds at the latest.
    boolean awaitsCommits();
}
