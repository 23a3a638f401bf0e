package moldau.client;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import moldau.client.consumer.CloseOptions.GroupMembershipOperation;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.consumer.PlainConsumer;

/// Reads records as bytes, from assigned partitions ([#assign]) or as a member of a group ([#subscribe]). Only one
/// thread may use a consumer, but any thread may call [#wakeup].
///
/// ```java
/// try (Consumer consumer = Consumer.open(settings)) {
///     consumer.assign(List.of(new TopicPartition("clicks", 0)));
///     consumer.seekToBeginning(consumer.assignment());
///     for (Received each : consumer.poll(Duration.ofSeconds(1))) ...
/// }
/// ```
public abstract class Consumer implements AutoCloseable {
    /// Only Moldau extends this class. Programs call [#open].
    protected Consumer() {}

    /// Subscribes to topics as a member of the group `group.id`. Partitions are assigned during [#poll].
    public abstract void subscribe(Collection<String> topics, RebalanceListener listener);

    /// Triggers a rebalance at the next [#poll].
    public abstract void rejoin();

    /// Returns false during a rebalance, when the coordinator may reject commits.
    public abstract boolean isSettled();

    public void subscribe(Collection<String> topics) {
        subscribe(topics, RebalanceListener.NONE);
    }

    /// Subscribes to all topics whose whole name matches the pattern, including topics that are created later.
    public abstract void subscribe(Pattern pattern, RebalanceListener listener);

    /// Subscribes to all topics that match a regular expression in RE2 syntax. The broker does the matching, so this
    /// needs `group.protocol=consumer`.
    public abstract void subscribeMatching(String expression, RebalanceListener listener);

    /// Makes the automatic commit if that is on, leaves the group and releases all partitions, even if the listener
    /// throws.
    public abstract void unsubscribe();

    /// Does the same as [#unsubscribe], but makes no automatic commit.
    public abstract void unsubscribeWithoutCommit();

    /// Commits the offsets after all records that [#poll] has returned, and waits for the result.
    ///
    /// @throws Refused if this consumer is no longer a member of its group
    public void commitSync() {
        commitOffsets(positions());
    }

    /// Commits offsets, and waits for the result.
    ///
    /// @param offsets the offset of the next record to read in each partition
    public void commitSync(Map<TopicPartition, Long> offsets) {
        var plain = new HashMap<TopicPartition, OffsetAndMetadata>();
        offsets.forEach((partition, offset) -> plain.put(partition, new OffsetAndMetadata(offset)));
        commitOffsets(plain);
    }

    /// Commits offsets with their metadata, and waits for the result.
    public abstract void commitOffsets(Map<TopicPartition, OffsetAndMetadata> offsets);

    /// Does the same as the method without a timeout, but waits at most `timeout`.
    public abstract void commitOffsets(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout);

    /// Commits as [#commitSync] does, but without waiting. Commits reach the group in the order in which they were
    /// made.
    ///
    /// @return a future that completes in a later [#poll]
    public CompletableFuture<Void> commitAsync() {
        return commitOffsetsAsync(positions());
    }

    /// Commits these offsets without waiting. The future completes in a later [#poll].
    public CompletableFuture<Void> commitOffsetsAsync(Map<TopicPartition, OffsetAndMetadata> offsets) {
        var done = new CompletableFuture<Void>();
        commitOffsetsAsync(offsets, why -> {
            if (why == null) done.complete(null);
            else done.completeExceptionally(why);
        });
        return done;
    }

    /// Commits these offsets without waiting.
    ///
    /// @param callback receives the failure, or null, in a later poll, commit or close. That call throws whatever the
    ///     callback throws.
    public abstract void commitOffsetsAsync(
            Map<TopicPartition, OffsetAndMetadata> offsets, java.util.function.Consumer<RuntimeException> callback);

    /// Waits for all asynchronous commits, and completes their futures and callbacks.
    public abstract void awaitCommits(Duration timeout);

    /// Sets a listener that receives the offsets of every successful commit, including automatic ones.
    public abstract void onCommitted(java.util.function.Consumer<Map<TopicPartition, OffsetAndMetadata>> listener);

    /// Returns the position of each partition that has one, with the leader epoch of the last record that was read.
    public abstract Map<TopicPartition, OffsetAndMetadata> positions();

    /// Returns the position of one partition as [#positions] does, or null if it has none.
    public abstract OffsetAndMetadata next(TopicPartition partition);

    /// Returns the subscribed topics, including those that match a pattern.
    public abstract List<String> topics();

    /// Fetches the group's committed offsets of all topics.
    public abstract Map<TopicPartition, OffsetAndMetadata> committed();

    /// Returns this consumer's member id, or an empty string if it is not a member of a group.
    public abstract String memberId();

    /// Returns the value of `group.instance.id`.
    public abstract Optional<String> instanceId();

    /// Returns this consumer's identity in its group, for [Producer#sendOffsetsToTransaction]. A consumer that has left
    /// its group or was expelled keeps its last generation, so that the group fences the transaction.
    public abstract ConsumerGroupMetadata groupMetadata();

    /// Returns the group generation in which this member commits, or -1 if it is not a member.
    public abstract int generation();

    /// Opens a consumer.
    ///
    /// @param settings see [moldau.client.consumer.ConsumerConfig]
    /// @throws IllegalArgumentException if settings are invalid; the message names all of them
    public static Consumer open(Map<String, String> settings) {
        return PlainConsumer.open(settings);
    }

    /// Returns the partitions of a topic, in order. It may block to fetch metadata.
    ///
    /// @throws Refused with `UNKNOWN_TOPIC_OR_PARTITION` if the topic does not exist
    public abstract List<TopicPartition> partitions(String topic);

    /// Reads exactly these partitions from now on. A new partition starts at the committed offset of `group.id`, or
    /// else where `auto.offset.reset` says, unless you call [#seek] first.
    public abstract void assign(Collection<TopicPartition> partitions);

    /// Also assigns the partitions that are added to a topic later, and reads them from their first record. The
    /// consumer looks for new partitions every `metadata.max.age.ms`.
    ///
    /// @param known the topic's current number of partitions
    public abstract void assignAdded(String topic, int known);

    public abstract Set<TopicPartition> assignment();

    /// Sets the offset of the next record to read.
    public abstract void seek(TopicPartition partition, long offset);

    /// Sets the offset of the next record to read. If it has a leader epoch, the consumer first checks whether the log
    /// was truncated before that offset.
    public abstract void seek(TopicPartition partition, OffsetAndMetadata next);

    public abstract void seekToBeginning(Collection<TopicPartition> partitions);

    public abstract void seekToEnd(Collection<TopicPartition> partitions);

    /// Seeks to the first record at or after `timestampMs`, or to the end if there is none.
    public abstract void seekToTime(Collection<TopicPartition> partitions, long timestampMs);

    /// Returns the offset at which the next [#poll] continues. It blocks while that offset is looked up or checked for
    /// log truncation.
    public abstract long position(TopicPartition partition);

    /// Does the same as the method without a timeout, but waits at most `timeout`.
    public abstract long position(TopicPartition partition, Duration timeout);

    /// Returns the number of offsets between the position and the end, as of the last fetch, or -1 if that is unknown.
    public abstract long lag(TopicPartition partition);

    /// Makes a later [#poll] find out the [#lag] if that is unknown, even if the partition is paused.
    public abstract void requestLag(TopicPartition partition);

    /// Fetches the first offset of each partition.
    public abstract Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> partitions);

    /// Fetches the offset after the last readable record of each partition.
    public abstract Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions);

    public abstract void pause(Collection<TopicPartition> partitions);

    public abstract void resume(Collection<TopicPartition> partitions);

    public abstract Set<TopicPartition> paused();

    /// Returns at most `max.poll.records` records, and waits up to `timeout` for the first.
    ///
    /// @return an empty list if no record arrived, or at once after [#wakeup]
    /// @throws Refused if the cluster rejects a request that the consumer needs in order to continue
    public abstract List<Received> poll(Duration timeout);

    /// Returns a message that says why a partition cannot be read now, or an empty string if all can. Any thread may
    /// call this.
    public abstract String waitingFor();

    /// Makes a waiting [#poll], or else the next one, return at once. Any thread may call this.
    public abstract void wakeup();

    @Override
    public abstract void close();

    /// Closes the consumer. It makes the automatic commit if that is on, calls the listener, waits for pending commits,
    /// and leaves the group as `how` says. All steps run even if the thread is interrupted or a callback throws.
    ///
    /// Of the last poll, the automatic commit covers only the records that an iterator has moved past.
    ///
    /// @param timeout for all steps together; at most `request.timeout.ms` is used
    public abstract void close(Duration timeout, GroupMembershipOperation how);

    /// Closes the consumer without committing or leaving the group. The group keeps the member's partitions until its
    /// session expires, so that a member that returns in time continues with them.
    public abstract void closeInGroup();
}
