package moldau.client.engine.admin;

import java.util.List;
import java.util.Map;
import moldau.client.TopicPartition;
import moldau.wire.message.DescribeProducersRequest;
import moldau.wire.message.DescribeProducersResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// The requests of [BulkTransactions#producers].
final class DescribeProducersRequests
        extends LeaderRequests<DescribeProducersResponse.Partition, List<DescribeProducersResponse.Producer>> {

    @Override
    protected Request request(List<TopicPartition> partitions) {
        return new DescribeProducersRequest(
                TopicRows.of(partitions, TopicPartition::partition, DescribeProducersRequest.Topic::new));
    }

    @Override
    protected void split(Response response, Map<TopicPartition, DescribeProducersResponse.Partition> parts) {
        for (var topic : ((DescribeProducersResponse) response).topics()) {
            for (var each : topic.partitions()) {
                parts.put(new TopicPartition(topic.name(), each.partitionIndex()), each);
            }
        }
    }

    @Override
    protected List<DescribeProducersResponse.Producer> result(
            TopicPartition partition, DescribeProducersResponse.Partition part) {
        NotReady.check(part.errorCode(), partition.toString(), part.errorMessage());
        return part.activeProducers();
    }
}
