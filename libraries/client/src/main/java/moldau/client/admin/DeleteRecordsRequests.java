package moldau.client.admin;

import java.util.List;
import java.util.Map;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.LeaderRequests;
import moldau.client.engine.admin.TopicRows;
import moldau.wire.message.DeleteRecordsRequest;
import moldau.wire.message.DeleteRecordsResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// The requests of [Admin#deleteRecords].
final class DeleteRecordsRequests extends LeaderRequests<DeleteRecordsResponse.Partition, DeletedRecords> {

    private final Map<TopicPartition, Long> before;
    private final int timeoutMs;

    DeleteRecordsRequests(Map<TopicPartition, Long> before, int timeoutMs) {
        this.before = before;
        this.timeoutMs = timeoutMs;
    }

    @Override
    protected Request request(List<TopicPartition> partitions) {
        var topics = TopicRows.of(partitions,
                each -> new DeleteRecordsRequest.Partition(each.partition(), before.get(each)),
                DeleteRecordsRequest.Topic::new);
        return DeleteRecordsRequest.DEFAULT.withTopics(topics).withTimeoutMs(timeoutMs);
    }

    @Override
    protected void split(Response response, Map<TopicPartition, DeleteRecordsResponse.Partition> parts) {
        for (var topic : ((DeleteRecordsResponse) response).topics()) {
            for (var each : topic.partitions()) {
                parts.put(new TopicPartition(topic.name(), each.partitionIndex()), each);
            }
        }
    }

    @Override
    protected DeletedRecords result(TopicPartition partition, DeleteRecordsResponse.Partition part) {
        Refused.check(part.errorCode(), partition.toString(), null);
        return new DeletedRecords(part.lowWatermark());
    }
}
