package moldau.client;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import moldau.base.World;
import moldau.base.settings.Settings;
import moldau.client.common.Cluster;
import moldau.client.config.ProducerSettings;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.producer.BatchSender;
import moldau.client.engine.producer.Partitioning;
import moldau.client.net.Leaders;
import moldau.client.net.Links;
import moldau.wire.Errors;

/// Sends records. Callable from any thread; one for the whole process is best, so that records
/// gather in batches.
///
/// ```java
/// try (Producer producer = Producer.open(Map.of("bootstrap.servers", "localhost:9092"))) {
///     producer.send(Event.of("clicks", key, value)).thenAccept(sent -> ...);
/// }
/// ```
public final class Producer implements AutoCloseable {
    private final Links links;
    private final Leaders leaders;
    private final BatchSender sending;
    private final Map<String, Seen> clusters = new ConcurrentHashMap<>();
    private volatile boolean closed;

    private Producer(Links links, Settings settings) {
        this.links = links;
        this.leaders = new Leaders(links, true);
        this.sending = new BatchSender(links, leaders, settings);
    }

    /// @param settings texts by key, as in [ProducerSettings]
    /// @throws IllegalArgumentException naming all settings that are wrong
    public static Producer open(Map<String, String> settings) {
        return open(null, settings);
    }

    /// As above in a world that is lent, such as a simulated one: its first loop is the producer's.
    public static Producer open(World lent, Map<String, String> settings) {
        Settings checked = Settings.parse(ProducerSettings.TABLE, settings).orThrow();
        Partitioning.check(checked);
        Links links = Links.of(lent, checked, checked.get(ProducerSettings.MAX_BLOCK_MS));
        try {
            return new Producer(links, checked);
        } catch (RuntimeException e) {
            links.close();
            throw e;
        }
    }

    /// Queues a record; the bytes in it may be used again when this returns. Blocks up to
    /// `max.block.ms` for what must be known of the topic and while `buffer.memory` is full.
    ///
    /// @return completes on the producer's loop, where it must not block: with where the record
    ///     went, or exceptionally with [Refused] or [Unreachable]
    public CompletableFuture<Sent> send(Event event) {
        if (closed) throw new IllegalStateException("the producer is closed");
        return sending.send(event);
    }

    /// As above, for those who send much and need no future for each record. What is refused at once is
    /// told at once, on this thread.
    public void send(Event event, Receipt receipt) {
        if (closed) throw new IllegalStateException("the producer is closed");
        sending.send(event, receipt);
    }

    /// Takes over from all producers that had the same `transactional.id`: what they left open is
    /// aborted, and what they still send is refused. Comes first, and again to give a transaction up:
    /// then nothing that was sent since the last commit is ever read by those who read committed
    /// records. A transaction begins with the first record after that, or after a commit.
    public void initTransactions() {
        sending.initTransactions();
    }

    /// Commits, with the transaction, that a group has read up to these offsets.
    ///
    /// @throws Refused if the group has gone on without this member
    public void sendOffsetsToTransaction(
            Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata groupMetadata) {
        sending.sendOffsets(offsets, groupMetadata);
    }

    /// Waits until all is written, and makes it be read.
    ///
    /// @throws Refused if something was refused: only [#initTransactions] helps then
    public void commitTransaction() {
        sending.commitTransaction();
    }

    /// Sees to it that nothing that was sent since the last commit is ever read by those who read committed
    /// records. The next transaction may begin.
    public void abortTransaction() {
        sending.abortTransaction();
    }

    /// Asks for what must be known of a topic, so that [#send] need not. Callable from any thread.
    ///
    /// @return when the answer came, whatever it says; exceptionally with [Unreachable]
    public CompletableFuture<Void> learn(String topic) {
        return leaders.refresh(List.of(topic));
    }

    /// Whether [#send] need not wait to hear of a topic.
    public boolean knows(String topic) {
        Leaders.Topic known = leaders.topic(topic);
        return known != null && known.error() == Errors.NONE && known.partitions() > 0;
    }

    /// How many partitions a topic has. Blocks up to `max.block.ms` if that is not known yet.
    public int partitions(String topic) {
        return sending.topic(topic).partitions();
    }

    /// Who leads and keeps the partitions of a topic. Blocks, as [#partitions].
    public Cluster cluster(String topic) {
        sending.topic(topic);
        return ClusterView.of(links.metadata(List.of(topic), false));
    }

    /// As above, asked for again only when something has changed: for those who want it with every record.
    public Cluster clusterKnown(String topic) {
        Leaders.Topic now = sending.topic(topic);
        Seen seen = clusters.get(topic);
        if (seen == null || seen.topic != now) {
            seen = new Seen(now, cluster(topic));
            clusters.put(topic, seen);
        }
        return seen.cluster;
    }

    private record Seen(Leaders.Topic topic, Cluster cluster) {}

    /// Why the records that have waited longest are not written yet, for people who wait with them; empty if
    /// none wait.
    public String waitingFor() {
        return sending.waitingFor();
    }

    /// Waits until everything that was queued has been sent or has failed.
    public void flush() {
        sending.flush();
    }

    /// Lets what is held leave now, rather than when it has waited for `linger.ms`. Does not wait for answers.
    public void sendNow() {
        sending.sendNow();
    }

    /// Flushes and lets go.
    @Override
    public void close() {
        close(Duration.ofMillis(Long.MAX_VALUE));
    }

    /// As above; what is not written in time is given up. On the producer's own loop nothing is waited for.
    public void close(Duration timeout) {
        if (closed) return;
        closed = true;
        if (links.loop().isCurrent()) {
            Thread.ofVirtual().start(() -> letGo(0));
        } else {
            letGo(timeout.toMillis());
        }
    }

    private void letGo(long timeoutMs) {
        sending.close(timeoutMs);
        links.close();
    }
}
