package moldau.client.admin;

import java.util.List;
import java.util.Map;
import moldau.client.Refused;
import moldau.client.TopicPartition;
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
    Request request(List<TopicPartition> partitions) {
        var topics = byTopic(partitions, DeleteRecordsRequest.Topic::new,
                each -> new DeleteRecordsRequest.Partition(each.partition(), before.get(each)));
        return DeleteRecordsRequest.DEFAULT.withTopics(topics).withTimeoutMs(timeoutMs);
    }

    @Override
    void split(Response response, Map<TopicPartition, DeleteRecordsResponse.Partition> parts) {
        for (var topic : ((DeleteRecordsResponse) response).topics()) {
            for (var each : topic.partitions()) {
                parts.put(new TopicPartition(topic.name(), each.partitionIndex()), each);
            }
        }
    }

    @Override
    DeletedRecords result(TopicPartition partition, DeleteRecordsResponse.Partition part) {
        Refused.check(part.errorCode(), partition.toString(), null);
        return new DeletedRecords(part.lowWatermark());
    }
}
