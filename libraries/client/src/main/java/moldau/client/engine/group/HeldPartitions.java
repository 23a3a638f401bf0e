package moldau.client.engine.group;

import java.util.Collection;
import moldau.client.TopicPartition;

/// What a membership means to the consumer: the partitions that it reads for its group. On the consumer's thread.
/// What the program's listener throws passes through these calls.
public interface HeldPartitions {
    /// What is read now.
    Collection<TopicPartition> owned();

    /// Reads these and no others.
    ///
    /// @param taken runs when that is so, which is in a later poll if the listener fails
    void take(Collection<TopicPartition> partitions, Runnable taken);

    /// Gives up all, with a last chance to commit.
    void giveUp();

    /// Does what [#giveUp] does, but keeps the partitions of these topics.
    void keepOnly(Collection<String> topics);

    /// Drops all, for others may read them already.
    void lose();

    /// Whether commits are on their way that would fail if the member went on to another generation now. The member
    /// asks in each poll until this is false, which it is after a few seconds at the latest.
    boolean awaitsCommits();
}
