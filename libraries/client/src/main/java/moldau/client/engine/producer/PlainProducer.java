package moldau.client.engine.producer;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import moldau.base.World;
import moldau.base.settings.Settings;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Receipt;
import moldau.client.Refused;
import moldau.client.Sent;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.common.Cluster;
import moldau.client.config.ProducerSettings;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.wire.Errors;

/// Implements [Producer], and opens one in a world that is lent.
public final class PlainProducer extends Producer {
    private final ProducerEngine engine;

    private PlainProducer(ProducerEngine engine) {
        this.engine = engine;
    }

    /// Opens a producer on the first event loop of the caller's [World], such as a simulated one.
    public static PlainProducer open(World lent, Map<String, String> settings) {
        Settings checked = Settings.parse(ProducerSettings.TABLE, settings).orThrow();
        return new PlainProducer(ProducerEngine.open(ProducerEngine.Face.PLAIN, lent, checked, SendObserver.NOBODY));
    }

    /// Opens a producer in the caller's [World] that records metrics, and waits up to `max.block.ms` for brokers that
    /// refuse connections. Streams uses this.
    public static PlainProducer open(World lent, Map<String, String> settings, ProducerMetrics metrics) {
        Settings checked = Settings.parse(ProducerSettings.TABLE, settings).orThrow();
        ProducerEngine engine = ProducerEngine.open(ProducerEngine.Face.STREAMS, lent, checked, metrics);
        metrics.watch(engine, checked.get(ProducerSettings.BUFFER_MEMORY));
        return new PlainProducer(engine);
    }

    @Override
    public CompletableFuture<Sent> send(Event event) {
        var receipt = new FutureReceipt();
        send(event, receipt);
        return receipt.sent();
    }

    @Override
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

    @Override
    public void initTransactions() {
        transact(engine.transactions()::init);
    }

    @Override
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

    @Override
    public void commitTransaction() {
        var transactions = engine.transactions();
        if (!engine.isInCallback()) flush();
        transact(transactions::commit);
    }

    @Override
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

    @Override
    public CompletableFuture<Void> learn(String topic) {
        return engine.leaders().refresh(List.of(topic));
    }

    @Override
    public boolean knows(String topic) {
        return engine.topics().known(topic, Event.ANY) != null;
    }

    @Override
    public int partitions(String topic) {
        return engine.topics().await(topic, Event.ANY).partitions();
    }

    @Override
    public Cluster cluster(String topic) {
        return engine.topics().cluster(topic);
    }

    /// Returns the same as [#cluster], from a cache that is refreshed only after a change. It is cheap enough to call
    /// for every record.
    public Cluster clusterKnown(String topic) {
        return engine.topics().clusterKnown(topic);
    }

    @Override
    public String waitingFor() {
        return engine.waitingFor();
    }

    @Override
    public boolean hasFailed() {
        return engine.links().failure().hasHappened();
    }

    @Override
    public void flush() {
        if (engine.isInCallback()) throw new IllegalStateException("flush() in a callback would wait for itself");
        engine.flush().join();
        engine.links().failure().check();
    }

    @Override
    public void sendNow() {
        engine.sendNow();
    }

    @Override
    public void close(Duration timeout) {
        engine.close(TimeUnit.MILLISECONDS.convert(timeout));
    }
}
