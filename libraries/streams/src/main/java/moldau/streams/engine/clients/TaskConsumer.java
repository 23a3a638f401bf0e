package moldau.streams.engine.clients;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import moldau.client.Assignor;
import moldau.client.RebalanceListener;
import moldau.client.TopicPartition;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;

/// What a thread asks of a consumer. The methods mean what those of [moldau.client.Consumer] do.
public interface TaskConsumer extends AutoCloseable {
    /// What an application reads.
    ///
    /// @param topics those that it reads now
    /// @param pattern matches all that it may ever read; null if it names them all
    record Inputs(Supplier<Collection<String>> topics, Pattern pattern) {}

    void subscribe(Inputs inputs, RebalanceListener listener, Assignor assignor);

    void rejoin();

    /// False while it is known that the group is rebalancing.
    boolean isSettled();

    /// False while it is known that the group would refuse a commit. It takes commits in the first part of a
    /// rebalance, while it waits for its members to join.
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

    /// -1 if it is not known.
    long lag(TopicPartition partition);

    Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions);

    void pause(Collection<TopicPartition> partitions);

    void resume(Collection<TopicPartition> partitions);

    void commit(Map<TopicPartition, OffsetAndMetadata> offsets);

    /// Neither waits nor tells whether it worked.
    void commitAsync(Map<TopicPartition, OffsetAndMetadata> offsets);

    /// Makes a [#poll] that waits return. Callable from any thread.
    void wakeup();

    /// What the client counts. Callable from any thread.
    Map<MetricName, ? extends Metric> metrics();

    /// Closes, and leaves the group.
    @Override
    void close();

    /// Closes, and lets the group wait for this member to come back.
    void closeInGroup();
}
