package moldau.client;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import moldau.client.common.Cluster;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.producer.PlainProducer;

/// Sends records as bytes. A producer is thread-safe. Share one in the whole process, so that records form larger
/// batches.
///
/// ```java
/// try (Producer producer = Producer.open(Map.of("bootstrap.servers", "localhost:9092"))) {
///     producer.send(Event.of("clicks", key, value)).thenAccept(sent -> ...);
/// }
/// ```
public abstract class Producer implements AutoCloseable {
    /// Only Moldau extends this class. Programs call [#open].
    protected Producer() {}

    /// Opens a producer.
    ///
    /// @param settings see [moldau.client.producer.ProducerConfig]
    /// @throws IllegalArgumentException if settings are invalid; the message names all of them
    public static Producer open(Map<String, String> settings) {
        return PlainProducer.open(null, settings);
    }

    /// Queues a record. You may reuse its arrays when this method returns. It blocks for up to `max.block.ms` while the
    /// topic's metadata is missing or `buffer.memory` is full.
    ///
    /// @return a future of the record's position, which fails with [Refused] or [Unreachable]. It completes on the
    ///     producer's event loop, so its actions must not block.
    public abstract CompletableFuture<Sent> send(Event event);

    /// Queues a record without creating a future. If the record is rejected at once, `receipt` is called on this
    /// thread.
    public abstract void send(Event event, Receipt receipt);

    /// Fences all earlier producers with the same `transactional.id`, and aborts their open transaction. Call it before
    /// the first send. You can call it again to abort the current transaction and start over. A transaction begins with
    /// the first record after this call or after a commit.
    public abstract void initTransactions();

    /// Adds a group's offsets to the transaction. They are committed only if the transaction is.
    ///
    /// @throws Refused if the consumer is no longer a member of its group
    public abstract void sendOffsetsToTransaction(
            Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata groupMetadata);

    /// Waits until all records are written, and commits the transaction.
    ///
    /// @throws Refused if the producer or a broker has rejected a record. Abort the transaction then, and call
    ///     [#initTransactions] if the abort is refused too.
    /// @throws Unreachable if the result is unknown after `max.block.ms`. Call this method again, and not
    ///     [#abortTransaction].
    public abstract void commitTransaction();

    /// Aborts the transaction, so that `read_committed` consumers never see its records. The next transaction can then
    /// begin.
    public abstract void abortTransaction();

    /// Fetches a topic's metadata, so that [#send] does not have to wait for it. Any thread may call this.
    ///
    /// @return a future that completes when a broker has responded, even with an error, and fails with [Unreachable]
    public abstract CompletableFuture<Void> learn(String topic);

    /// Returns whether the topic's metadata is cached, so that [#send] does not wait for it.
    public abstract boolean knows(String topic);

    /// Returns a topic's number of partitions. It blocks for up to `max.block.ms` if that is not known yet.
    public abstract int partitions(String topic);

    /// Returns the leaders and replicas of a topic. It blocks as [#partitions] does.
    public abstract Cluster cluster(String topic);

    /// Returns a message that says why the oldest queued records are not written yet, or an empty string if none are
    /// waiting.
    public abstract String waitingFor();

    /// Whether an error on the producer's own thread has made it unusable for good. Close it then, and open another.
    public abstract boolean hasFailed();

    /// Waits until every queued record is written or has failed.
    public abstract void flush();

    /// Sends the queued records without waiting for `linger.ms`. It does not wait for responses.
    public abstract void sendNow();

    /// Flushes, aborts an open transaction, and releases the producer's resources.
    @Override
    public void close() {
        close(Duration.ofMillis(Long.MAX_VALUE));
    }

    /// Closes the producer, and fails the records that are not written within `timeout`. On the producer's own event
    /// loop, it does not wait. If several threads call it, each waits, and the timeout that ends first counts.
    public abstract void close(Duration timeout);
}
