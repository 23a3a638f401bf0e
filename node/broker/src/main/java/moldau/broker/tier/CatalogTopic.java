package moldau.broker.tier;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import moldau.base.Printable;
import moldau.base.fault.Malformed;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;
import moldau.broker.config.GroupCoordinatorSettings;
import moldau.broker.config.TierStoreSettings;
import moldau.broker.config.TieringSettings;
import moldau.broker.config.TopicSettings;
import moldau.broker.controller.ControllerChannel;
import moldau.broker.coordinator.Brokers;
import moldau.broker.logging.Seldom;
import moldau.broker.partition.Shard;
import moldau.log.tier.TierCatalog;
import moldau.log.tier.TieredId;
import moldau.state.cluster.PartitionImage;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.WireReader;
import moldau.wire.WireWriter;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Head;
import moldau.wire.batch.Records;
import moldau.wire.conversation.BatchWrite;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListOffsetsResponse;
import moldau.wire.message.ProduceResponse;
import moldau.wire.record.RemoteRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// `__remote_log_metadata` as one loop sees it: reads the partitions that are asked for from their beginning, as a
/// consumer does, and writes as a producer does. Makes the topic when it is first needed.
final class CatalogTopic {
    private static final Logger LOG = LoggerFactory.getLogger(CatalogTopic.class);
    private static final String NAME = TieringSettings.METADATA_TOPIC;
    private static final int CREATE_VERSION = 7;
    private static final int WAIT_MS = 500;
    private static final int FETCH_BYTES = 1 << 20;
    private static final int WRITE_MS = 20_000;
    private static final long READ_BACK_MS = 60_000;

    private final Shard shard;
    private final BrokerTier tier;
    private final Ways ways;
    private final Predicate<TieredId> concerns;
    private final Seldom troubles;
    private final Map<Integer, Feed> feeds = new TreeMap<>();

    /// Leaders to which a fetch is under way.
    private final Set<Integer> asked = new HashSet<>();
    private Uuid topicId = Uuid.ZERO;
    private boolean isWanted;
    private boolean isCreating;

    /// A fetch waits for news, and a write must not wait behind it: each has connections of its own.
    record Ways(Brokers reading, Brokers writing, ControllerChannel controller) {}

    private record Written(long end, long deadlineMs, Consumer<Boolean> done) {}

    /// One partition of the topic.
    private final class Feed {
        final TierCatalog catalog = new TierCatalog(concerns);
        final ArrayDeque<Written> waiting = new ArrayDeque<>();
        long position;
        boolean isCaughtUp;

        void tell() {
            long nowMs = shard.clock().nowMs();
            while (!waiting.isEmpty() && (waiting.peek().end <= position || waiting.peek().deadlineMs < nowMs)) {
                Written next = waiting.poll();
                next.done.accept(next.end <= position);
            }
        }
    }

    CatalogTopic(Shard shard, BrokerTier tier, Ways ways, Predicate<TieredId> concerns) {
        this.shard = shard;
        this.tier = tier;
        this.ways = ways;
        this.concerns = concerns;
        this.troubles = new Seldom(shard.clock());
    }

    /// @return null if there is none yet
    private TopicImage topic() {
        TopicImage topic = shard.image().topic(NAME);
        Uuid id = topic == null ? Uuid.ZERO : topic.id();
        if (!id.equals(topicId)) {
            topicId = id;
            for (int index : List.copyOf(feeds.keySet())) drop(index);
        }
        return topic;
    }

    private void drop(int index) {
        for (Written each : feeds.remove(index).waiting) shard.loop().insist(() -> each.done.accept(false));
    }

    /// Is another object if the topic had to be read anew.
    ///
    /// @return null until all that was written before it was first asked for is read
    TierCatalog catalog(TieredId of) {
        TopicImage topic = topic();
        isWanted |= topic == null;
        return topic == null ? null : catalog(of.metadataPartition(topic.partitionCount()));
    }

    private TierCatalog catalog(int index) {
        Feed feed = feeds.computeIfAbsent(index, _ -> new Feed());
        return feed.isCaughtUp ? feed.catalog : null;
    }

    /// Those of the partitions that this broker leads, as far as they are read.
    List<TierCatalog> led() {
        TopicImage topic = topic();
        var led = new ArrayList<TierCatalog>();
        for (int i = 0; topic != null && i < topic.partitionCount(); i++) {
            TierCatalog catalog = topic.partition(i).leader() == tier.nodeId ? catalog(i) : null;
            if (catalog != null) led.add(catalog);
        }
        return led;
    }

    /// Asks whom nobody is asking. What failed waits for this call.
    void tick() {
        TopicImage topic = topic();
        if (topic == null) {
            if (isWanted && !isCreating) create();
            return;
        }
        isWanted = false;
        for (int index : List.copyOf(feeds.keySet())) {
            if (feeds.containsKey(index)) feeds.get(index).tell();
            if (topic.partition(index).hasLeader()) fetch(topic.partition(index).leader());
        }
    }

    private void create() {
        Settings wanted = TierStoreSettings.topic(tier.settings());
        // Who runs the groups' topic on fewer brokers than three has no more for this one.
        short replicas = wanted.isGiven(TierStoreSettings.REPLICAS) ? wanted.get(TierStoreSettings.REPLICAS)
                : (short) Math.min(TierStoreSettings.REPLICAS.preset(),
                        tier.settings().get(GroupCoordinatorSettings.OFFSETS_TOPIC_REPLICATION_FACTOR));
        var topic = CreateTopicsRequest.Topic.DEFAULT.withName(NAME)
                .withNumPartitions(wanted.get(TierStoreSettings.PARTITIONS)).withReplicationFactor(replicas)
                .withConfigs(List.of(config(TopicSettings.CLEANUP_POLICY, "delete"),
                        config(TopicSettings.RETENTION_MS, wanted.get(TierStoreSettings.RETENTION_MS)),
                        config(TopicSettings.RETENTION_BYTES, -1),
                        config(TopicSettings.MIN_INSYNC_REPLICAS,
                                Math.min(replicas, wanted.get(TierStoreSettings.MIN_ISR)))));
        isCreating = true;
        ways.controller.ask(CreateTopicsRequest.DEFAULT.withTopics(List.of(topic)).withTimeoutMs(WRITE_MS),
                CREATE_VERSION, shard.loop(), response -> {
                    shard.loop().at(shard.clock().nowNanos() + WAIT_MS * 1_000_000L, () -> isCreating = false);
                    if (!(response instanceof CreateTopicsResponse it) || it.topics().isEmpty()) return;
                    short error = it.topics().getFirst().errorCode();
                    if (error != Errors.NONE && error != Errors.TOPIC_ALREADY_EXISTS) {
                        warn("created", String.valueOf(it.topics().getFirst().errorMessage()));
                    }
                });
    }

    private static CreateTopicsRequest.Config config(Setting<?> setting, Object value) {
        return new CreateTopicsRequest.Config(setting.key(), value.toString());
    }

    private void fetch(int leader) {
        TopicImage topic = topic();
        if (topic == null || asked.contains(leader)) return;
        var rows = new ArrayList<FetchRequest.Partition>();
        var of = new HashMap<Integer, Feed>();
        feeds.forEach((index, feed) -> {
            if (topic.partition(index).leader() != leader) return;
            of.put(index, feed);
            rows.add(FetchRequest.Partition.DEFAULT.withPartition(index).withFetchOffset(feed.position)
                    .withCurrentLeaderEpoch(topic.partition(index).leaderEpoch()).withPartitionMaxBytes(FETCH_BYTES));
        });
        if (rows.isEmpty()) return;
        asked.add(leader);
        boolean mayWait = of.values().stream().allMatch(each -> each.isCaughtUp);
        var request = FetchRequest.DEFAULT.withMaxWaitMs(mayWait ? WAIT_MS : 0).withMinBytes(1)
                .withMaxBytes(FETCH_BYTES).withTopics(List.of(FetchRequest.Topic.DEFAULT.withTopic(NAME)
                        .withTopicId(topic.id()).withPartitions(rows)));
        ways.reading.ask(leader, request, response -> {
            boolean isWell = response instanceof FetchResponse it && it.errorCode() == Errors.NONE && take(it, of);
            asked.remove(leader);
            if (response == null) warn("read", "broker " + leader + " does not answer on its inter-broker listener");
            for (Feed each : of.values()) each.tell();
            if (isWell) fetch(leader);
        });
    }

    private boolean take(FetchResponse answer, Map<Integer, Feed> of) {
        boolean isWell = true;
        for (FetchResponse.Topic topic : answer.responses()) {
            for (FetchResponse.Partition row : topic.partitions()) {
                Feed feed = of.get(row.partitionIndex());
                if (feed != null && feed == feeds.get(row.partitionIndex())) isWell &= take(feed, row);
            }
        }
        return isWell;
    }

    private boolean take(Feed feed, FetchResponse.Partition row) {
        if (row.errorCode() == Errors.OFFSET_OUT_OF_RANGE) {
            outOfRange(feed, row.partitionIndex());
        } else if (row.errorCode() == Errors.TOPIC_AUTHORIZATION_FAILED) {
            warn("read", "brokers need ACLs to read and write it");
        }
        if (row.errorCode() != Errors.NONE) return false;
        try (var records = new Records()) {
            for (var all = new Batches().over(row.records() == null
                    ? WireReader.NO_VIEW : row.records()); all.next(); ) {
                if (!all.batch().isIntact()) throw new Malformed("a batch has a wrong checksum");
                if (!all.batch().isControl()) apply(feed, records.over(all.batch()));
                feed.position = Math.max(feed.position, all.batch().nextOffset());
            }
        } catch (Malformed bad) {
            // To pass over it might be to miss that a segment is being deleted.
            warn("read", "partition " + row.partitionIndex() + " at offset " + feed.position + ": " + bad.getMessage());
            return false;
        }
        feed.isCaughtUp |= feed.position >= row.highWatermark();
        return true;
    }

    private static void apply(Feed feed, Records records) {
        while (records.next()) {
            if (records.offset() < feed.position || !records.hasValue()) continue;
            feed.catalog.apply(RemoteRecord.readFramed(new WireReader(records.value())));
        }
    }

    /// The partition has lost its end, or its beginning has expired: it is read anew from where it begins.
    private void outOfRange(Feed feed, int index) {
        var row = ListOffsetsRequest.Partition.DEFAULT.withPartitionIndex(index).withTimestamp(-2);
        var request = ListOffsetsRequest.DEFAULT.withReplicaId(-1).withTopics(
                List.of(ListOffsetsRequest.Topic.DEFAULT.withName(NAME).withPartitions(List.of(row))));
        ways.writing.ask(shard.image().partition(topicId, index) instanceof PartitionImage now ? now.leader() : -1,
                request, response -> {
                    if (!(response instanceof ListOffsetsResponse it) || feeds.get(index) != feed) return;
                    it.topics().stream().flatMap(each -> each.partitions().stream())
                            .filter(each -> each.errorCode() == Errors.NONE).findFirst().ifPresent(start -> {
                                drop(index);
                                feeds.computeIfAbsent(index, _ -> new Feed()).position = start.offset();
                            });
                });
    }

    /// Writes records about one partition, all or none.
    ///
    /// @param done hears, later, whether they are in the [#catalog]; if not they may get there still
    void write(TieredId of, List<RemoteRecord> records, Consumer<Boolean> done) {
        TopicImage topic = topic();
        int index = topic == null ? -1 : of.metadataPartition(topic.partitionCount());
        Feed feed = feeds.get(index);
        if (feed == null) {
            shard.loop().insist(() -> done.accept(false));
            return;
        }
        var write = new BatchWrite(NAME, topic.id(), index, batch(records));
        ways.writing.ask(topic.partition(index).leader(), write.request(WRITE_MS),
                response -> {
                    ProduceResponse.Partition row = BatchWrite.result(response);
                    if (row != null && row.errorCode() == Errors.NONE && feeds.get(index) == feed) {
                        feed.waiting.add(new Written(
                                row.baseOffset() + records.size(), shard.clock().nowMs() + READ_BACK_MS, done));
                        feed.tell();
                        return;
                    }
                    warn("written", row == null ? "its leader does not answer" : Errors.message(row.errorCode()));
                    shard.loop().insist(() -> done.accept(false));
                });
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

    private void warn(String verb, String why) {
        if (troubles.isDue(verb)) LOG.warn("Remote storage is paused, because {} cannot be {}: {}", NAME, verb,
                Printable.of(why));
    }
}
