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

    /// Drops all, for others may read them already.
    void lose();

    /// Whether commits from before partitions were given up are still on their way.
    boolean isLettingGo();
}
