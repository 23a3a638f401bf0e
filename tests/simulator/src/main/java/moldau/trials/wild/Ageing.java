package moldau.trials.wild;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import moldau.base.Path;
import moldau.base.Task;
import moldau.base.sim.Chance;
import moldau.base.sim.SimDisk;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.WireWriter;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.message.FindCoordinatorRequest;
import moldau.wire.message.FindCoordinatorResponse;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.IncrementalAlterConfigsResponse;
import moldau.wire.mirror.TopicMirror;
import moldau.wire.record.ConsumerGroupMetadataKey;
import moldau.wire.record.ConsumerGroupMetadataValue;
import moldau.wire.record.GroupKey;
import moldau.wire.record.GroupMetadataKey;
import moldau.wire.record.GroupMetadataValue;
import moldau.wire.record.GroupValue;
import moldau.wire.record.ShareGroupMetadataKey;
import moldau.wire.record.ShareGroupMetadataValue;
import moldau.wire.record.TransactionLogKey;
import moldau.wire.record.TransactionLogValue;

/// Makes a new cluster look as if it had run for years. It writes coordinators' records with epochs near their limits,
/// raises the leader epochs, and lets empty logs begin at high offsets. Then all nodes start again and find this state.
///
/// The protocol says what follows the last producer epoch and the last sequence, so runs go beyond those. It has no
/// rule for the other counters, so they keep room for one run.
final class Ageing {
    /// How many transactional ids the faulty clients share.
    static final int FAULTY_IDS = 16;
    private static final long[] OFFSETS =
            {Integer.MAX_VALUE - 20, (1L << 32) - 20, (1L << 53) - 20, Long.MAX_VALUE - 1_000_000};
    private static final int EPOCH = Integer.MAX_VALUE - 10_000;
    private static final long PRODUCER_IDS = Long.MAX_VALUE - 1000;
    private static final String FIRST_SEGMENT = "0".repeat(20);
    private static final int RETRY_MS = 50;

    private final WildCluster cluster;
    private final Chance chance;
    /// Only a client of this name may write to internal topics.
    private final WireClient client;
    private final List<String> transactionalIds;
    private final List<String> emptyTopics;

    /// @param transactionalIds of correct producers, which have not been used yet
    /// @param emptyTopics nobody writes to these until the cluster has aged
    Ageing(WildCluster cluster, List<String> transactionalIds, List<String> emptyTopics) {
        this.cluster = cluster;
        this.chance = new Chance(cluster.universe().seed(), "ageing", 0);
        this.client = new WireClient(cluster, "ageing", "__admin_client");
        this.transactionalIds = transactionalIds;
        this.emptyTopics = emptyTopics;
    }

    void start(Task aged) {
        client.start(() -> write(WildTopics.TRANSACTIONS, (byte) 1, transactions(),
                () -> write(WildTopics.OFFSETS, (byte) 0, groups(), () -> raiseLeaderEpochs(() -> moveLogs(aged)))));
    }

    /// @param keyType of the coordinator, since looking for it creates its topic
    private void write(String topic, byte keyType, BatchBuilder records, Task then) {
        client.insist(() -> cluster.endpoint(1), FindCoordinatorRequest.DEFAULT.withKey("any").withKeyType(keyType), 3,
                FindCoordinatorResponse.class, response -> response.errorCode() == Errors.NONE,
                _ -> WildTopics.write(cluster, client, topic, WildTopics.built(records, Head.DEFAULT), then));
    }

    private BatchBuilder transactions() {
        var records = new BatchBuilder();
        for (String each : transactionalIds) transaction(records, each, chance.below(12));
        for (int i = 0; i < FAULTY_IDS; i++) transaction(records, Conversations.transactionalId(i), chance.below(2));
        return records;
    }

    /// @param spare how many epochs there are between the next one and the last that a producer is given
    private void transaction(BatchBuilder records, String id, int spare) {
        var value = TransactionLogValue.DEFAULT.withProducerId(PRODUCER_IDS + records.count())
                .withProducerEpoch((short) (Short.MAX_VALUE - 2 - spare)).withTransactionTimeoutMs(1000)
                .withTransactionLastUpdateTimestampMs(client.wallMs()).withTransactionStartTimestampMs(-1);
        records.append(client.wallMs(), bytes(new TransactionLogKey(id)::writeFramed),
                bytes(out -> value.writeFramed(out, 0)));
    }

    private BatchBuilder groups() {
        var records = new BatchBuilder();
        group(records, new GroupMetadataKey(Conversations.CLASSIC),
                GroupMetadataValue.DEFAULT.withProtocolType("consumer").withGeneration(EPOCH));
        group(records, new ConsumerGroupMetadataKey(Conversations.CONSUMER), new ConsumerGroupMetadataValue(EPOCH, 0));
        group(records, new ShareGroupMetadataKey(Conversations.SHARE), new ShareGroupMetadataValue(EPOCH, 0));
        return records;
    }

    private void group(BatchBuilder records, GroupKey key, GroupValue value) {
        records.append(client.wallMs(), bytes(key::writeFramed), bytes(out -> value.writeFramed(out, 0)));
    }

    private static byte[] bytes(Consumer<WireWriter> writing) {
        var out = new WireWriter().begin();
        writing.accept(out);
        return out.toBytes();
    }

    private void raiseLeaderEpochs(Task then) {
        ClusterImage image = cluster.image();
        if (image == null) {
            client.later(RETRY_MS, () -> raiseLeaderEpochs(then));
            return;
        }
        var epoch = new IncrementalAlterConfigsRequest.Config(
                TopicMirror.EPOCH_MIN, (byte) 0, "" + (TopicMirror.EPOCH_MAX - chance.below(3)));
        var topics = new ArrayList<IncrementalAlterConfigsRequest.Resource>();
        for (var each : image.topics()) {
            topics.add(new IncrementalAlterConfigsRequest.Resource(
                    ConfigResource.TOPIC, each.getValue().name(), List.of(epoch)));
        }
        client.insist(cluster::controller, IncrementalAlterConfigsRequest.DEFAULT.withResources(topics), 1,
                IncrementalAlterConfigsResponse.class,
                response -> response.responses().stream().allMatch(each -> each.errorCode() == Errors.NONE),
                _ -> then.run());
    }

    /// A log of a replica on its disk.
    private record Replica(SimDisk disk, Path directory, long offset) {
        boolean exists() {
            return disk.exists(directory.child(FIRST_SEGMENT + ".log"));
        }

        void move() {
            for (Path each : disk.list(directory)) {
                String name = each.name().replace(FIRST_SEGMENT, String.format("%020d", offset));
                if (!name.equals(each.name())) disk.rename(each, directory.child(name));
            }
            disk.syncAll();
        }
    }

    private void moveLogs(Task then) {
        cluster.universe().after(RETRY_MS * 1_000_000L, () -> {
            List<Replica> replicas = cluster.image() instanceof ClusterImage image ? replicas(image) : null;
            if (replicas == null || !replicas.stream().allMatch(Replica::exists)) {
                moveLogs(then);
                return;
            }
            client.vanish(false);
            cluster.whileAllAreDown(() -> replicas.forEach(Replica::move));
            cluster.reached(WildCluster.HAS_AGED);
            then.run();
        });
    }

    private List<Replica> replicas(ClusterImage image) {
        var replicas = new ArrayList<Replica>();
        for (String name : emptyTopics) {
            TopicImage topic = image.topic(name);
            for (int i = 0; i < topic.partitionCount(); i++) {
                long offset = OFFSETS[chance.below(OFFSETS.length)];
                for (int id : topic.partition(i).replicas().toArray()) {
                    replicas.add(new Replica(cluster.disk(id), new Path(name + '-' + i), offset));
                }
            }
        }
        return replicas;
    }
}
