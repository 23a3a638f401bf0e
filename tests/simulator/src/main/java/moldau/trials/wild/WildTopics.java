package moldau.trials.wild;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.Task;
import moldau.base.sim.Chance;
import moldau.wire.Errors;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;

/// The topics of this package, and how they are created and written to.
public final class WildTopics {
    static final String PREFIX = "wild-";
    /// Faulty clients use these, and their settings may be anything. The second is tiered.
    static final List<String> OPEN = List.of(PREFIX + "local", PREFIX + "tiered");
    static final int OPEN_PARTITIONS = 2;
    static final int SEGMENT_BYTES = 1024;
    static final String OFFSETS = "__consumer_offsets";
    static final String TRANSACTIONS = "__transaction_state";
    /// The last version that names topics.
    static final int PRODUCE_VERSION = 12;
    private static final int CREATE_VERSION = 7;
    private static final int TIMEOUT_MS = 500;

    private WildTopics() {}

    /// Whether a topic's settings and clients may give up its records, so that the usual ledgers do not apply.
    public static boolean has(String topic) {
        return topic.startsWith(PREFIX);
    }

    static String drawn(Chance chance) {
        return OPEN.get(chance.below(OPEN.size()));
    }

    static void createOpen(WildCluster cluster, WireClient client, Task then) {
        Map<String, String> local = Map.of("internal.segment.bytes", "" + SEGMENT_BYTES,
                "cleanup.policy", "compact,delete");
        create(cluster, client, OPEN.getFirst(), OPEN_PARTITIONS, local,
                () -> create(cluster, client, OPEN.getLast(), OPEN_PARTITIONS, tiered(SEGMENT_BYTES), then));
    }

    static Map<String, String> tiered(int segmentBytes) {
        return Map.of("internal.segment.bytes", "" + segmentBytes, "remote.storage.enable", "true",
                "local.retention.ms", "250");
    }

    static void create(WildCluster cluster, WireClient client, String name, int partitions,
            Map<String, String> settings, Task then) {
        var topic = CreateTopicsRequest.Topic.DEFAULT.withName(name).withNumPartitions(partitions)
                .withReplicationFactor((short) cluster.replicas()).withConfigs(new TreeMap<>(settings).entrySet()
                        .stream().map(each -> new CreateTopicsRequest.Config(each.getKey(), each.getValue())).toList());
        var request = CreateTopicsRequest.DEFAULT.withTopics(List.of(topic)).withTimeoutMs(TIMEOUT_MS);
        client.insist(cluster::controller, request, CREATE_VERSION, CreateTopicsResponse.class, response -> {
            var result = response.topics().getFirst();
            cluster.check(result.errorCode() != Errors.INVALID_CONFIG, "client", name + ": " + result.errorMessage());
            return result.errorCode() == Errors.NONE || result.errorCode() == Errors.TOPIC_ALREADY_EXISTS;
        }, _ -> then.run());
    }

    /// A request that writes a batch to the first partition of a topic, for all in-sync replicas.
    static ProduceRequest produce(String topic, ByteBuffer batch) {
        return new ProduceRequest(null, (short) -1, TIMEOUT_MS, List.of(ProduceRequest.Topic.DEFAULT.withName(topic)
                .withPartitionData(List.of(new ProduceRequest.Partition(0, batch)))));
    }

    /// Writes a batch to the first partition of a topic, at least once.
    static void write(WildCluster cluster, WireClient client, String topic, ByteBuffer batch, Task then) {
        client.insist(() -> cluster.leaderEndpoint(topic, 0), produce(topic, batch), PRODUCE_VERSION,
                ProduceResponse.class, response -> result(response).errorCode() == Errors.NONE, _ -> then.run());
    }

    static ProduceResponse.Partition result(ProduceResponse response) {
        return response.responses().getFirst().partitionResponses().getFirst();
    }

    /// Finishes a batch, and closes its builder.
    static ByteBuffer built(BatchBuilder builder, Head head) {
        try (builder) {
            ByteBuffer batch = builder.build(head);
            return ByteBuffer.allocate(batch.remaining()).put(batch).flip();
        }
    }
}
