package moldau.client;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import moldau.base.Internal;
import moldau.base.World;
import moldau.base.settings.Settings;
import moldau.client.common.Cluster;
import moldau.client.config.ProducerSettings;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.producer.FutureReceipt;
import moldau.client.engine.producer.ProducerEngine;
import moldau.client.engine.producer.ProducerMetrics;
import moldau.client.engine.producer.SendObserver;
import moldau.client.engine.producer.SharedReceipt;
import moldau.client.engine.producer.TransactionFailure;
import moldau.wire.Errors;

/// Sends records as bytes. A producer is thread-safe. Share one in the whole process, so that records form larger
/// batches.
///
/// ```java
/// try (Producer producer = Producer.open(Map.of("bootstrap.servers", "localhost:9092"))) {
///     producer.send(Event.of("clicks", key, value)).thenAccept(sent -> ...);
/// }
/// ```
public final class Producer implements AutoCloseable {
    private final ProducerEngine engine;

    private Producer(ProducerEngine engine) {
        this.engine = engine;
    }

    /// Opens a producer.
    ///
    /// @param settings see [moldau.client.producer.ProducerConfig]
    /// @throws IllegalArgumentException if settings are invalid; the message names all of them
    public static Producer open(Map<String, String> settings) {
        return open(null, settings);
    }

    /// Opens a producer on the first event loop of the caller's [World], such as a simulated one.
    ///
    /// @hidden Programs should use [#open(Map)].
    @Internal
    public static Producer open(World lent, Map<String, String> settings) {
        Settings checked = Settings.parse(ProducerSettings.TABLE, settings).orThrow();
        return new Producer(ProducerEngine.open(ProducerEngine.Face.PLAIN, lent, checked, SendObserver.NOBODY));
    }

    /// Opens a producer in the caller's [World] that records metrics, and waits up to `max.block.ms` for brokers that
    /// refuse connections. Streams uses this.
    ///
    /// @hidden Programs should use [#open(Map)].
    @Internal
    public static Producer open(World lent, Map<String, String> settings, ProducerMetrics metrics) {
        Settings checked = Settings.parse(ProducerSettings.TABLE, settings).orThrow();
        ProducerEngine engine = ProducerEngine.open(ProducerEngine.Face.STREAMS, lent, checked, metrics);
        metrics.watch(engine, checked.get(ProducerSettings.BUFFER_MEMORY));
        return new Producer(engine);
    }

    /// Queues a record. You may reuse its arrays when this method returns. It blocks for up to `max.block.ms` while the
    /// topic's metadata is missing or `buffer.memory` is full.
    ///
    /// @return a future of the record's position, which fails with [Refused] or [Unreachable]. It completes on the
    ///     producer's event loop, so its actions must not block.
    public CompletableFuture<Sent> send(Event event) {
        var receipt = new FutureReceipt();
        send(event, receipt);
        return receipt.sent();
    }

    /// Queues a record without creating a future. If the record is rejected at once, `receipt` is called on this
    /// thread.
    public void send(Event event, Receipt receipt) {
        long turn;
        try {
            turn = engine.admit();
        } catch (TransactionFailure failed) {
            SharedReceipt.single(receipt, event).refused(failed.why());
            return;
        }
        RuntimeException why;
        try {
            if (engine.append(turn, event, receipt, 0)) return;
            why = new Unreachable(engine.noRoom());
        } catch (Refused | Unreachable e) {
            why = e;
        } catch (TransactionFailure failed) {
            why = failed.why();
        } catch (Throwable thrown) {
            engine.withdrawn(turn);
            throw thrown;
        }
        engine.failed(turn, why);
        SharedReceipt.single(receipt, event).refused(why);
    }

    /// Fences all earlier producers with the same `transactional.id`, and aborts their open transaction. Call it before
    /// the first send. You can call it again to abort the current transaction and start over. A transaction begins with
    /// the first record after this call or after a commit.
    public void initTransactions() {
        transact(engine.transactions()::init);
    }

    /// Adds a group's offsets to the transaction. They are committed only if the transaction is.
    ///
    /// @throws Refused if the consumer is no longer a member of its group
    public void sendOffsetsToTransaction(
            Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata groupMetadata) {
        transact(() -> engine.transactions().sendOffsets(offsets, groupMetadata));
    }

    /// As [#sendOffsetsToTransaction], for a consumer whose group is rebalancing.
    ///
    /// @return false if the consumer's generation has ended. The transaction then stays open: poll the consumer, and
    ///     send the offsets again if it has kept its partitions. Abort the transaction if it has lost them.
    public boolean offerOffsetsToTransaction(
            Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata groupMetadata) {
        try {
            engine.transactions().offerOffsets(offsets, groupMetadata);
            return true;
        } catch (TransactionFailure failed) {
            boolean hasEnded = failed.why() instanceof Refused refused && refused.code() == Errors.ILLEGAL_GENERATION;
            if (!hasEnded || failed.isEarlier()) throw failed.why();
            return false;
        }
    }

    /// Waits until all records are written, and commits the transaction.
    ///
    /// @throws Refused if the producer or a broker has rejected a record. Abort the transaction then, and call
    ///     [#initTransactions] if the abort is refused too.
    /// @throws Unreachable if the result is unknown after `max.block.ms`. Call this method again, and not
    ///     [#abortTransaction].
    public void commitTransaction() {
        var transactions = engine.transactions();
        if (!engine.isInCallback()) flush();
        transact(transactions::commit);
    }

    /// Aborts the transaction, so that `read_committed` consumers never see its records. The next transaction can then
    /// begin.
    public void abortTransaction() {
        transact(engine.transactions()::abort);
    }

    private static void transact(Runnable call) {
        try {
            call.run();
        } catch (TransactionFailure failed) {
            throw failed.why();
        }
    }

    /// Fetches a topic's metadata, so that [#send] does not have to wait for it. Any thread may call this.
    ///
    /// @return a future that completes when a broker has responded, even with an error, and fails with [Unreachable]
    public CompletableFuture<Void> learn(String topic) {
        return engine.leaders().refresh(List.of(topic));
    }

    /// Returns whether the topic's metadata is cached, so that [#send] does not wait for it.
    public boolean knows(String topic) {
        return engine.topics().known(topic, Event.ANY) != null;
    }

    /// Returns a topic's number of partitions. It blocks for up to `max.block.ms` if that is not known yet.
    public int partitions(String topic) {
        return engine.topics().await(topic, Event.ANY).partitions();
    }

    /// Returns the leaders and replicas of a topic. It blocks as [#partitions] does.
    public Cluster cluster(String topic) {
        return engine.topics().cluster(topic);
    }

    /// Returns the same as [#cluster], from a cache that is refreshed only after a change. It is cheap enough to call
    /// for every record.
    public Cluster clusterKnown(String topic) {
        return engine.topics().clusterKnown(topic);
    }

    /// Returns a message that says why the oldest queued records are not written yet, or an empty string if none are
    /// waiting.
    public String waitingFor() {
        return engine.waitingFor();
    }

    /// Whether an error on the producer's own thread has made it unusable for good. Close it then, and open another.
    public boolean hasFailed() {
        return engine.links().failure().hasHappened();
    }

    /// Waits until every queued record is written or has failed.
    public void flush() {
        if (engine.isInCallback()) throw new IllegalStateException("flush() in a callback would wait for itself");
        engine.flush().join();
        engine.links().failure().check();
    }

    /// Sends the queued records without waiting for `linger.ms`. It does not wait for responses.
    public void sendNow() {
        engine.sendNow();
    }

    /// Flushes, aborts an open transaction, and releases the producer's resources.
    @Override
    public void close() {
        close(Duration.ofMillis(Long.MAX_VALUE));
    }

    /// Closes the producer, and fails the records that are not written within `timeout`. On the producer's own event
    /// loop, it does not wait. If several threads call it, each waits, and the timeout that ends first counts.
    public void close(Duration timeout) {
        engine.close(TimeUnit.MILLISECONDS.convert(timeout));
    }
}
