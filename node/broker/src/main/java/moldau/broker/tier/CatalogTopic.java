package moldau.broker.tier;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import moldau.base.Guard;
import moldau.base.Printable;
import moldau.broker.config.TieringSettings;
import moldau.broker.coordinator.Brokers;
import moldau.broker.logging.Seldom;
import moldau.broker.partition.GuardedJob;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Shards;
import moldau.log.tier.TierCatalog;
import moldau.log.tier.TieredId;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.WireWriter;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.conversation.BatchWrite;
import moldau.wire.message.ProduceResponse;
import moldau.wire.record.RemoteRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// `__remote_log_metadata` as one loop sees it. It keeps what the node's [CatalogReader] has read about the partitions
/// of this loop, and writes as a producer does.
final class CatalogTopic {
    private static final Logger LOG = LoggerFactory.getLogger(CatalogTopic.class);
    private static final String NAME = TieringSettings.METADATA_TOPIC;
    private static final int WRITE_MS = 20_000;
    private static final long READ_BACK_MS = 60_000;

    private final Shard shard;
    private final Shards shards;
    private final BrokerTier tier;
    private final Brokers brokers;
    private final Seldom troubles;
    private final GuardedJob job;
    private final Map<Integer, Feed> feeds = new TreeMap<>();

    private record Written(long end, long deadlineMs, Consumer<Boolean> done) {}

    /// One partition of the topic.
    private final class Feed {
        final Uuid topicId;
        final TierCatalog catalog = new TierCatalog();
        final ArrayDeque<Written> waiting = new ArrayDeque<>();
        long position;
        boolean isCaughtUp;

        Feed(Uuid topicId) {
            this.topicId = topicId;
        }

        void giveUp() {
            while (!waiting.isEmpty()) waiting.poll().done.accept(false);
        }

        void tell() {
            long nowMs = shard.clock().nowMs();
            while (!waiting.isEmpty() && (waiting.peek().end <= position || waiting.peek().deadlineMs < nowMs)) {
                Written next = waiting.poll();
                next.done.accept(next.end <= position);
            }
        }
    }

    CatalogTopic(Shard shard, Shards shards, BrokerTier tier, Brokers brokers) {
        this.shard = shard;
        this.shards = shards;
        this.tier = tier;
        this.brokers = brokers;
        this.troubles = new Seldom(shard.clock());
        this.job = new GuardedJob(shard, "remote log metadata", this::forget, tier.catalogPost::requestReread);
        tier.catalogPost.deliverTo(shard.loop(), job.callback(this::take));
    }

    /// A catalog that may have missed a record is worth nothing, so all of them are read again.
    private void forget() {
        List<Feed> before = List.copyOf(feeds.values());
        feeds.clear();
        for (Feed each : before) each.giveUp();
    }

    private void take(CatalogMailbox.News news) {
        switch (news) {
            case CatalogMailbox.Begun(int index, Uuid topicId) -> {
                // The old feed is replaced only after its pending writes are failed, so that forget() still finds them
                // after a bug.
                if (feeds.get(index) instanceof Feed before) before.giveUp();
                feeds.put(index, new Feed(topicId));
            }
            case CatalogMailbox.Read read -> {
                Feed feed = feeds.get(read.partition());
                if (feed == null) return;
                read.records().forEach(feed.catalog::apply);
                feed.position = read.position();
                feed.isCaughtUp = read.isCaughtUp();
                var observed = new ObservedCatalog(
                        feed.catalog, feed.topicId, of -> shards.of(of.topicId(), of.partition()) == shard);
                shard.witness().saw("readCatalog", observed, read.partition(), read.position());
                feed.tell();
            }
        }
    }

    /// @return null if there is none yet
    private TopicImage topic() {
        return shard.image().topic(NAME);
    }

    /// The reader's loop may learn earlier or later than this one that the topic was created again.
    ///
    /// @return null if the reader has not begun this partition of this topic
    private Feed feed(TopicImage topic, int index) {
        Feed feed = feeds.get(index);
        return feed != null && topic != null && feed.topicId.equals(topic.id()) ? feed : null;
    }

    /// Returns the remote segment metadata that covers a partition. It is a new object whenever the topic had to be
    /// read again.
    ///
    /// @return null until the reader has caught up with the metadata partition
    TierCatalog catalog(TieredId of) {
        TopicImage topic = topic();
        if (topic == null) tier.catalogPost.requestTopicCreation();
        return topic == null ? null : catalog(topic, of.metadataPartition(topic.partitionCount()));
    }

    private TierCatalog catalog(TopicImage topic, int index) {
        Feed feed = feed(topic, index);
        if (feed == null) tier.catalogPost.want(index);
        return feed != null && feed.isCaughtUp ? feed.catalog : null;
    }

    /// Returns the caught-up catalogs of the metadata partitions that this broker leads.
    List<TierCatalog> led() {
        TopicImage topic = topic();
        var led = new ArrayList<TierCatalog>();
        for (int i = 0; topic != null && i < topic.partitionCount(); i++) {
            TierCatalog catalog = topic.partition(i).leader() == tier.nodeId ? catalog(topic, i) : null;
            if (catalog != null) led.add(catalog);
        }
        return led;
    }

    /// Gives up the writes that were not read back in time.
    void tick() {
        job.run(() -> feeds.values().forEach(Feed::tell));
    }

    /// Writes metadata records about one partition atomically.
    ///
    /// @param written later gets true once they are in the [#catalog]; after false, they may still arrive there
    void write(TieredId of, List<RemoteRecord> records, Guard guard, Consumer<Boolean> written) {
        Consumer<Boolean> done = guard.callback(written);
        TopicImage topic = topic();
        int index = topic == null ? -1 : of.metadataPartition(topic.partitionCount());
        Feed feed = feed(topic, index);
        if (feed == null) {
            shard.loop().insist(() -> done.accept(false));
            return;
        }
        var write = new BatchWrite(NAME, topic.id(), index, batch(records));
        brokers.ask(topic.partition(index).leader(), write.request(WRITE_MS),
                guard.callback(response -> {
                    ProduceResponse.Partition row = BatchWrite.result(response);
                    if (row != null && row.errorCode() == Errors.NONE && feeds.get(index) == feed) {
                        feed.waiting.add(new Written(
                                row.baseOffset() + records.size(), shard.clock().nowMs() + READ_BACK_MS, done));
                        feed.tell();
                        return;
                    }
                    warn(row == null ? "its leader does not answer" : Errors.message(row.errorCode()));
                    shard.loop().insist(() -> done.accept(false));
                }));
    }

    private ByteBuffer batch(List<RemoteRecord> records) {
        try (var builder = new BatchBuilder()) {
            builder.begin();
            for (RemoteRecord each : records) {
                var out = new WireWriter();
                each.writeFramed(out, 0);
                builder.append(shard.wallMs(), null, out.toBytes());
            }
            ByteBuffer built = builder.build(Head.DEFAULT);
            return ByteBuffer.allocate(built.remaining()).put(built).flip();
        }
    }

    private void warn(String why) {
        if (troubles.isDue("written")) {
            LOG.warn("Remote storage is paused, because {} cannot be written: {}", NAME, Printable.of(why));
        }
    }
}
