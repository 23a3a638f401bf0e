package moldau.client;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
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

/// Sends records. Callable from any thread; one for the whole process is best, so that records
/// gather in batches.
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

    /// @param settings texts by key, as in [ProducerSettings]
    /// @throws IllegalArgumentException naming all settings that are wrong
    public static Producer open(Map<String, String> settings) {
        return open(null, settings);
    }

    /// As above in a world that is lent, such as a simulated one: its first loop is the producer's.
    public static Producer open(World lent, Map<String, String> settings) {
        Settings checked = Settings.parse(ProducerSettings.TABLE, settings).orThrow();
        return new Producer(ProducerEngine.open(ProducerEngine.Face.PLAIN, lent, checked, SendObserver.NOBODY));
    }

    /// As above, for Streams, which shows what its producers count.
    public static Producer open(World lent, Map<String, String> settings, ProducerMetrics metrics) {
        Settings checked = Settings.parse(ProducerSettings.TABLE, settings).orThrow();
        ProducerEngine engine = ProducerEngine.open(ProducerEngine.Face.PLAIN, lent, checked, metrics);
        metrics.watch(engine, checked.get(ProducerSettings.BUFFER_MEMORY));
        return new Producer(engine);
    }

    /// Queues a record; the bytes in it may be used again when this returns. Blocks up to
    /// `max.block.ms` for what must be known of the topic and while `buffer.memory` is full.
    ///
    /// @return completes on the producer's loop, where it must not block: with where the record
    ///     went, or exceptionally with [Refused] or [Unreachable]
    public CompletableFuture<Sent> send(Event event) {
        var receipt = new FutureReceipt();
        send(event, receipt);
        return receipt.sent();
    }

    /// As above, for those who send much and need no future for each record. What is refused at once is
    /// told at once, on this thread.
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
        } catch (RuntimeException | Error thrown) {
            engine.withdrawn(turn);
            throw thrown;
        }
        engine.failed(turn, why);
        SharedReceipt.single(receipt, event).refused(why);
    }

    /// Takes over from all producers that had the same `transactional.id`: what they left open is
    /// aborted, and what they still send is refused. Comes first, and again to give a transaction up:
    /// then nothing that was sent since the last commit is ever read by those who read committed
    /// records. A transaction begins with the first record after that, or after a commit.
    public void initTransactions() {
        transact(engine.transactions()::init);
    }

    /// Commits, with the transaction, that a group has read up to these offsets.
    ///
    /// @throws Refused if the group has gone on without this member
    public void sendOffsetsToTransaction(
            Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata groupMetadata) {
        transact(() -> engine.transactions().sendOffsets(offsets, groupMetadata));
    }

    /// Waits until all is written, and makes it be read.
    ///
    /// @throws Refused if a record was refused, here or by a broker: then the transaction can only be aborted, and if
    ///     that is refused too, only [#initTransactions] helps
    /// @throws Unreachable if the result is not known after `max.block.ms`: call it again, not [#abortTransaction]
    public void commitTransaction() {
        var transactions = engine.transactions();
        if (!engine.isInCallback()) flush();
        transact(transactions::commit);
    }

    /// Sees to it that nothing that was sent since the last commit is ever read by those who read committed
    /// records. The next transaction may begin.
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

    /// Asks for what must be known of a topic, so that [#send] need not. Callable from any thread.
    ///
    /// @return when the answer came, whatever it says; exceptionally with [Unreachable]
    public CompletableFuture<Void> learn(String topic) {
        return engine.leaders().refresh(List.of(topic));
    }

    /// Whether [#send] need not wait to hear of a topic.
    public boolean knows(String topic) {
        return engine.topics().known(topic, Event.ANY) != null;
    }

    /// How many partitions a topic has. Blocks up to `max.block.ms` if that is not known yet.
    public int partitions(String topic) {
        return engine.topics().await(topic, Event.ANY).partitions();
    }

    /// Who leads and keeps the partitions of a topic. Blocks, as [#partitions].
    public Cluster cluster(String topic) {
        return engine.topics().cluster(topic);
    }

    /// As above, asked for again only when something has changed: for those who want it with every record.
    public Cluster clusterKnown(String topic) {
        return engine.topics().clusterKnown(topic);
    }

    /// Why the records that have waited longest are not written yet, for people who wait with them; empty if
    /// none wait.
    public String waitingFor() {
        return engine.waitingFor();
    }

    /// Whether an error on the producer's own thread has made it unusable for good. Close it then, and open another.
    public boolean hasFailed() {
        return engine.links().failure().hasHappened();
    }

    /// Waits until everything that was queued has been sent or has failed.
    public void flush() {
        if (engine.isInCallback()) throw new IllegalStateException("flush() in a callback would wait for itself");
        engine.flush().join();
        engine.links().failure().check();
    }

    /// Lets what is held leave now, rather than when it has waited for `linger.ms`. Does not wait for answers.
    public void sendNow() {
        engine.sendNow();
    }

    /// Flushes, aborts a transaction that is open, and lets go.
    @Override
    public void close() {
        close(Duration.ofMillis(Long.MAX_VALUE));
    }

    /// As above; what is not written in time is given up. On the producer's own loop nothing is waited for.
    public void close(Duration timeout) {
        engine.close(TimeUnit.MILLISECONDS.convert(timeout));
    }
}
