package moldau.broker.replica;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import moldau.base.Endpoint;
import moldau.broker.carrier.PeerLine;
import moldau.broker.fetch.LogStates;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.remote.Portion;
import moldau.state.cluster.PartitionImage;
import moldau.wire.Errors;
import moldau.wire.conversation.Link;
import moldau.wire.conversation.Silence;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import moldau.wire.message.Response;

/// Reads records of a partition from its other replicas, leaders or not, as a consumer does. On the shard's loop.
final class ReplicaReader {
    private static final int PORTION_BYTES = 1 << 20;
    private static final int WAIT_MS = 500;

    private final Fetchers all;
    private final Shard shard;
    private final PeerLine line;
    private final Portion portion = new Portion(PORTION_BYTES);
    private boolean isClosed;

    /// @param purpose is part of the client id
    ReplicaReader(Fetchers fetchers, String purpose) {
        this.all = fetchers;
        this.shard = fetchers.shard();
        this.line = new PeerLine(fetchers.repairRoute(purpose), shard.containment().ofLinks());
    }

    /// The leader first, then those in sync, then the rest.
    List<Integer> others(Partition partition) {
        PartitionImage image = shard.image().partition(partition.topicId(), partition.name().partition());
        if (image == null) return List.of();
        Set<Integer> ids = new LinkedHashSet<>();
        if (image.hasLeader()) ids.add(image.leader());
        ids.addAll(image.isr().toList());
        ids.addAll(image.replicas().toList());
        ids.remove(all.self().id());
        return new ArrayList<>(ids);
    }

    /// As [RepairHost#fetch].
    void read(int broker, Partition partition, long offset, int bytesMax, Consumer<FetchResponse.Partition> then) {
        Endpoint at = all.endpoint(broker);
        if (at == null) {
            then.accept(failure(Errors.BROKER_NOT_AVAILABLE));
            return;
        }
        FetchRequest request = request(partition, offset, Math.min(bytesMax, portion.bytes()));
        line.ask(all.target(broker, at), request, new Link.Reply() {
            @Override
            public void answered(Response response, int version) {
                portion.arrived();
                var answer = (FetchResponse) response;
                then.accept(answer.responses().stream().flatMap(each -> each.partitions().stream()).findFirst()
                        .orElse(failure(Errors.UNKNOWN_SERVER_ERROR)));
            }

            @Override
            public void unanswered(Silence why) {
                portion.missed();
                then.accept(failure(Errors.BROKER_NOT_AVAILABLE));
            }
        });
    }

    static boolean hasRecords(FetchResponse.Partition row) {
        return row.errorCode() == Errors.NONE && row.records() != null && row.records().hasRemaining();
    }

    private static FetchResponse.Partition failure(short error) {
        return FetchResponse.Partition.DEFAULT.withErrorCode(error);
    }

    private FetchRequest request(Partition partition, long offset, int bytes) {
        var row = FetchRequest.Partition.DEFAULT
                .withPartition(partition.name().partition())
                .withFetchOffset(offset)
                .withPartitionMaxBytes(bytes);
        return FetchRequest.DEFAULT
                .withReplicaState(new FetchRequest.ReplicaState(LogStates.INSPECTING_REPLICA, -1))
                .withMaxWaitMs(WAIT_MS).withMinBytes(1).withMaxBytes(bytes)
                .withTopics(List.of(FetchRequest.Topic.DEFAULT
                        .withTopic(partition.name().topic()).withTopicId(partition.topicId())
                        .withPartitions(List.of(row))));
    }

    boolean isClosed() {
        return isClosed;
    }

    void close() {
        isClosed = true;
        line.close();
    }
}
