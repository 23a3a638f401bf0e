package moldau.client.admin;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import moldau.client.TopicPartition;
import moldau.client.admin.ListOffsetsResult.ListOffsetsResultInfo;
import moldau.client.engine.admin.LeaderRequests;
import moldau.client.engine.admin.NotReady;
import moldau.client.engine.admin.TopicRows;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListOffsetsResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// The requests of [Admin#listOffsets].
final class ListOffsetsRequests extends LeaderRequests<ListOffsetsResponse.Partition, ListOffsetsResultInfo> {

    private static final int AS_CONSUMER = -1;

    private final Map<TopicPartition, Long> timestamps;
    private final ListOffsetsRequest empty;

    ListOffsetsRequests(Map<TopicPartition, Long> timestamps, byte isolation, int timeoutMs) {
        this.timestamps = timestamps;
        this.empty = ListOffsetsRequest.DEFAULT.withReplicaId(AS_CONSUMER).withIsolationLevel(isolation)
                .withTimeoutMs(timeoutMs);
    }

    /// A broker that is too old for one of the newer [OffsetSpec]s still has to answer for the other partitions.
    @Override
    protected long kind(TopicPartition partition) {
        return Math.min(timestamps.get(partition), moldau.client.Admin.EARLIEST);
    }

    @Override
    protected Request request(List<TopicPartition> partitions) {
        return empty.withTopics(TopicRows.of(partitions,
                each -> new ListOffsetsRequest.Partition(each.partition(), -1, timestamps.get(each)),
                ListOffsetsRequest.Topic::new));
    }

    @Override
    protected void split(Response response, Map<TopicPartition, ListOffsetsResponse.Partition> parts) {
        for (var topic : ((ListOffsetsResponse) response).topics()) {
            for (var each : topic.partitions()) {
                parts.put(new TopicPartition(topic.name(), each.partitionIndex()), each);
            }
        }
    }

    @Override
    protected ListOffsetsResultInfo result(TopicPartition partition, ListOffsetsResponse.Partition part) {
        NotReady.check(part.errorCode(), partition.toString(), null);
        return new ListOffsetsResultInfo(part.offset(), part.timestamp(),
                part.leaderEpoch() < 0 ? Optional.empty() : Optional.of(part.leaderEpoch()));
    }
}
