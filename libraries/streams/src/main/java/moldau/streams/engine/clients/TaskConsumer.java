package moldau.streams.engine.clients;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import moldau.client.RebalanceListener;
import moldau.client.TopicPartition;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.group.Assignor;

/// The consumer operations that a stream thread needs. They behave like those of [moldau.client.Consumer].
public interface TaskConsumer extends AutoCloseable {
    /// The input topics of an application.
    ///
    /// @param topics supplies the current input topics
    /// @param pattern matches every topic that the application may ever read; null if no source uses a pattern
    record Inputs(Supplier<Collection<String>> topics, Pattern pattern) {}

    void subscribe(Inputs inputs, RebalanceListener listener, Assignor assignor);

    void rejoin();

    /// False while it is known that the group is rebalancing.
    boolean isSettled();

    /// Returns false while the coordinator is known to reject commits. It still accepts them in the first phase of a
    /// rebalance, while it waits for members to join.
    boolean mayCommit();

    ConsumerGroupMetadata membership();

    void assign(Collection<TopicPartition> partitions);

    Set<TopicPartition> assignment();

    List<PolledRecords> poll(Duration timeout);

    void seek(TopicPartition partition, long offset);

    /// Goes back from there by itself if the leader epoch shows that the log was truncated.
    void seek(TopicPartition partition, OffsetAndMetadata next);

    /// Returns a recent position with its leader epoch; null if none is known.
    OffsetAndMetadata next(TopicPartition partition);

    void seekToBeginning(TopicPartition partition);

    void seekToEnd(TopicPartition partition);

    void seekToTime(TopicPartition partition, long timestampMs);

    long position(TopicPartition partition);

    /// Returns the partition's lag, or -1 if it is not known.
    long lag(TopicPartition partition);

    Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions);

    void pause(Collection<TopicPartition> partitions);

    void resume(Collection<TopicPartition> partitions);

    void commit(Map<TopicPartition, OffsetAndMetadata> offsets);

    /// Commits offsets without waiting, and ignores the result.
    void commitAsync(Map<TopicPartition, OffsetAndMetadata> offsets);

    /// Wakes up a blocked [#poll]. Callable from any thread.
    void wakeup();

    /// Returns the consumer's metrics. Callable from any thread.
    Map<MetricName, ? extends Metric> metrics();

    /// Closes, and leaves the group.
    @Override
    void close();

    /// Closes without leaving the group, so that the coordinator waits for this member to return.
    void closeInGroup();
}
