package moldau.client.admin;

import java.util.List;
import java.util.Map;
import moldau.client.TopicPartition;
import moldau.client.admin.DescribeProducersResult.PartitionProducerState;
import moldau.wire.message.DescribeProducersRequest;
import moldau.wire.message.DescribeProducersResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// The requests of [Admin#describeProducers] if it names no broker.
final class DescribeProducersRequests
        extends LeaderRequests<DescribeProducersResponse.Partition, PartitionProducerState> {

    @Override
    Request request(List<TopicPartition> partitions) {
        return new DescribeProducersRequest(
                byTopic(partitions, DescribeProducersRequest.Topic::new, TopicPartition::partition));
    }

    @Override
    void split(Response response, Map<TopicPartition, DescribeProducersResponse.Partition> parts) {
        for (var topic : ((DescribeProducersResponse) response).topics()) {
            for (var each : topic.partitions()) {
                parts.put(new TopicPartition(topic.name(), each.partitionIndex()), each);
            }
        }
    }

    @Override
    PartitionProducerState result(TopicPartition partition, DescribeProducersResponse.Partition part) {
        checkRead(part.errorCode(), partition, part.errorMessage());
        return TransactionViews.producers(part.activeProducers());
    }
}
