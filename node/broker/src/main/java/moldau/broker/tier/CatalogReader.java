package moldau.broker.tier;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import moldau.base.Printable;
import moldau.base.fault.Malformed;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;
import moldau.broker.config.GroupCoordinatorSettings;
import moldau.broker.config.ReplicationFit;
import moldau.broker.config.TierStoreSettings;
import moldau.broker.config.TieringSettings;
import moldau.broker.config.TopicSettings;
import moldau.broker.controller.ControllerChannel;
import moldau.broker.coordinator.Brokers;
import moldau.broker.logging.Seldom;
import moldau.broker.partition.GuardedJob;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Shards;
import moldau.log.tier.TierCatalog;
import moldau.log.tier.TieredId;
import moldau.state.cluster.PartitionImage;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.WireReader;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Records;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListOffsetsResponse;
import moldau.wire.record.RemoteRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads `__remote_log_metadata` for the whole node, on one of its event loops. It reads the partitions that any loop
/// needs from their beginning, as a consumer does, and passes each record to the loop that it concerns. It creates the
/// topic when it is first needed.
final class CatalogReader {
    private static final Logger LOG = LoggerFactory.getLogger(CatalogReader.class);
    private static final String NAME = TieringSettings.METADATA_TOPIC;
    private static final int CREATE_VERSION = 7;
    private static final int CREATE_MS = 20_000;
    private static final int WAIT_MS = 500;
    private static final int FETCH_BYTES = 1 << 20;

    private final Shard shard;
    private final Shards shards;
    private final BrokerTier tier;
    private final CatalogMailbox mailbox;
    private final Channels channels;
    private final Seldom troubles;
    private final GuardedJob job;
    private final Map<Integer, Feed> feeds = new TreeMap<>();

    /// Leaders to which a fetch is under way.
    private final Set<Integer> leadersInFlight = new HashSet<>();
    private Uuid topicId = Uuid.ZERO;
    private boolean isCreating;

    /// The reader's connections. Fetches have their own, so that other requests do not queue behind a long poll.
    record Channels(Brokers fetching, Brokers asking, ControllerChannel controller) {}

    /// One partition of the topic.
    private static final class Feed {
        long position;
        boolean isCaughtUp;
    }

    CatalogReader(Shard shard, Shards shards, BrokerTier tier, Channels channels) {
        this.shard = shard;
        this.shards = shards;
        this.tier = tier;
        this.mailbox = tier.catalogPost;
        this.channels = channels;
        this.troubles = new Seldom(shard.clock());
        this.job = new GuardedJob(shard, "reading of " + NAME, () -> {
            feeds.clear();
            leadersInFlight.clear();
            isCreating = false;
        }, () -> {});
    }

    /// @return null if there is none yet
    private TopicImage topic() {
        TopicImage topic = shard.image().topic(NAME);
        Uuid id = topic == null ? Uuid.ZERO : topic.id();
        if (!id.equals(topicId)) {
            topicId = id;
            feeds.clear();
        }
        return topic;
    }

    /// Fetches from every leader that has no fetch in flight. This also retries failed fetches.
    void tick() {
        if (!job.isPaused()) job.run(this::fetchAll);
    }

    private void fetchAll() {
        if (mailbox.takeRereadRequest()) feeds.clear();
        TopicImage topic = topic();
        boolean isWanted = mailbox.takeTopicCreationRequest();
        if (topic == null) {
            if (isWanted && !isCreating) create();
            return;
        }
        for (int index : mailbox.wanted()) {
            if (index < topic.partitionCount() && !feeds.containsKey(index)) begin(index, 0);
        }
        for (int index : List.copyOf(feeds.keySet())) {
            if (topic.partition(index).hasLeader()) fetch(topic.partition(index).leader());
        }
    }

    private void begin(int index, long offset) {
        var feed = new Feed();
        feed.position = offset;
        feeds.put(index, feed);
        for (int i = 0; i < shards.count(); i++) mailbox.send(i, new CatalogMailbox.Begun(index, topicId));
    }

    private void create() {
        Settings wanted = TierStoreSettings.topic(tier.settings());
        // If __consumer_offsets has fewer than three replicas, the cluster probably has too few brokers for three here.
        short replicas = wanted.isGiven(TierStoreSettings.REPLICAS) ? wanted.get(TierStoreSettings.REPLICAS)
                : (short) Math.min(TierStoreSettings.REPLICAS.preset(),
                        tier.settings().get(GroupCoordinatorSettings.OFFSETS_TOPIC_REPLICATION_FACTOR));
        boolean isFitted = !wanted.isGiven(TierStoreSettings.REPLICAS)
                && !tier.settings().isGiven(GroupCoordinatorSettings.OFFSETS_TOPIC_REPLICATION_FACTOR);
        var topic = CreateTopicsRequest.Topic.DEFAULT.withName(NAME).withIsFitted(isFitted)
                .withNumPartitions(wanted.get(TierStoreSettings.PARTITIONS)).withReplicationFactor(replicas)
                .withConfigs(List.of(config(TopicSettings.CLEANUP_POLICY, "delete"),
                        config(TopicSettings.RETENTION_MS, wanted.get(TierStoreSettings.RETENTION_MS)),
                        config(TopicSettings.RETENTION_BYTES, -1),
                        config(TopicSettings.MIN_INSYNC_REPLICAS,
                                isFitted ? ReplicationFit.minimum(wanted, TierStoreSettings.MIN_ISR)
                                        : Math.min(replicas, wanted.get(TierStoreSettings.MIN_ISR)))));
        isCreating = true;
        channels.controller.ask(CreateTopicsRequest.DEFAULT.withTopics(List.of(topic)).withTimeoutMs(CREATE_MS),
                CREATE_VERSION, shard.loop(), response -> {
                    shard.loop().at(shard.clock().nanosIn(WAIT_MS), () -> isCreating = false);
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
        if (topic == null || leadersInFlight.contains(leader) || mailbox.isBehind()) return;
        var rows = new ArrayList<FetchRequest.Partition>();
        var of = new HashMap<Integer, Feed>();
        feeds.forEach((index, feed) -> {
            if (topic.partition(index).leader() != leader) return;
            of.put(index, feed);
            rows.add(FetchRequest.Partition.DEFAULT.withPartition(index).withFetchOffset(feed.position)
                    .withCurrentLeaderEpoch(topic.partition(index).leaderEpoch()).withPartitionMaxBytes(FETCH_BYTES));
        });
        if (rows.isEmpty()) return;
        leadersInFlight.add(leader);
        boolean mayWait = of.values().stream().allMatch(each -> each.isCaughtUp);
        var request = FetchRequest.DEFAULT.withMaxWaitMs(mayWait ? WAIT_MS : 0).withMinBytes(1)
                .withMaxBytes(FETCH_BYTES).withTopics(List.of(FetchRequest.Topic.DEFAULT.withTopic(NAME)
                        .withTopicId(topic.id()).withPartitions(rows)));
        channels.fetching.ask(leader, request, job.callback(response -> {
            boolean isWell = response instanceof FetchResponse it && it.errorCode() == Errors.NONE && take(it, of);
            leadersInFlight.remove(leader);
            if (response == null) warn("read", "broker " + leader + " does not answer on its inter-broker listener");
            if (isWell) fetch(leader);
        }));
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
        long before = feed.position;
        var byLoop = new HashMap<Integer, List<RemoteRecord>>();
        boolean isWell = read(feed, row, byLoop);
        boolean catchesUp = isWell && !feed.isCaughtUp && feed.position >= row.highWatermark();
        feed.isCaughtUp |= catchesUp;
        for (int i = 0; i < shards.count() && (catchesUp || feed.position > before); i++) {
            mailbox.send(i, new CatalogMailbox.Read(
                    row.partitionIndex(), byLoop.getOrDefault(i, List.of()), feed.position, feed.isCaughtUp));
        }
        return isWell;
    }

    /// @param byLoop takes the records, by the index of the loop that they concern
    /// @return false if a batch cannot be read, and the feed has stopped before it
    private boolean read(Feed feed, FetchResponse.Partition row, Map<Integer, List<RemoteRecord>> byLoop) {
        try (var records = Records.withinHeap()) {
            for (var all = new Batches().over(row.records() == null
                    ? WireReader.NO_VIEW : row.records()); all.next(); ) {
                if (!all.batch().isIntact()) throw new Malformed("a batch has a wrong checksum");
                if (!all.batch().isControl()) sort(records.over(all.batch()), feed.position, byLoop);
                feed.position = Math.max(feed.position, all.batch().nextOffset());
            }
            return true;
        } catch (Malformed bad) {
            // The batch is not skipped, because it might say that a segment is being deleted.
            warn("read", "partition " + row.partitionIndex() + " at offset " + feed.position + ": " + bad.getMessage());
            return false;
        }
    }

    private void sort(Records records, long from, Map<Integer, List<RemoteRecord>> byLoop) {
        while (records.next()) {
            if (records.offset() < from || !records.hasValue()) continue;
            RemoteRecord record = RemoteRecord.readFramed(new WireReader(records.value()));
            TieredId of = TierCatalog.subject(record);
            if (of == null) continue;
            int loop = shards.of(of.topicId(), of.partition()).loop().index();
            byLoop.computeIfAbsent(loop, _ -> new ArrayList<>()).add(record);
        }
    }

    /// Reads the partition again from its log start offset, because it was truncated or its oldest records have
    /// expired.
    private void outOfRange(Feed feed, int index) {
        var row = ListOffsetsRequest.Partition.DEFAULT.withPartitionIndex(index).withTimestamp(-2);
        var request = ListOffsetsRequest.DEFAULT.withReplicaId(-1).withTopics(
                List.of(ListOffsetsRequest.Topic.DEFAULT.withName(NAME).withPartitions(List.of(row))));
        channels.asking.ask(shard.image().partition(topicId, index) instanceof PartitionImage now ? now.leader() : -1,
                request, response -> {
                    if (!(response instanceof ListOffsetsResponse it) || feeds.get(index) != feed) return;
                    it.topics().stream().flatMap(each -> each.partitions().stream())
                            .filter(each -> each.errorCode() == Errors.NONE).findFirst()
                            .ifPresent(start -> begin(index, start.offset()));
                });
    }

    private void warn(String verb, String why) {
        if (troubles.isDue(verb)) LOG.warn("Remote storage is paused, because {} cannot be {}: {}", NAME, verb,
                Printable.of(why));
    }
}
