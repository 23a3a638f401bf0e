package moldau.client.engine.admin;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import moldau.client.Refused;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.DescribeTopicPartitionsRequest;
import moldau.wire.message.DescribeTopicPartitionsResponse;
import moldau.wire.message.MetadataResponse;

/// Describes topics for [AdminTopics#describe]. Apache Kafka before 3.8, or with ZooKeeper, offers only Metadata for
/// that, which does not tell the eligible leader replicas.
final class TopicDetails {
    private static final int PAGE = 2_000;

    private TopicDetails() {}

    /// @param names null or empty for all topics
    /// @param metadata asks for the same topics
    static List<DescribeTopicPartitionsResponse.Topic> of(
            Links links, List<String> names, AdminRequest<MetadataResponse> metadata) {
        try {
            return inPages(links, names);
        } catch (Refused refused) {
            if (refused.code() != Errors.UNSUPPORTED_VERSION || links.areToControllers()) throw refused;
            return fromMetadata(metadata);
        }
    }

    private static List<DescribeTopicPartitionsResponse.Topic> inPages(Links links, List<String> names) {
        var found = new TreeMap<String, DescribeTopicPartitionsResponse.Topic>();
        DescribeTopicPartitionsRequest.Cursor cursor = null;
        do {
            var request = DescribeTopicPartitionsRequest.DEFAULT
                    .withTopics(names == null ? List.of()
                            : names.stream().map(DescribeTopicPartitionsRequest.Topic::new).toList())
                    .withResponsePartitionLimit(PAGE)
                    .withCursor(cursor);
            var page = links.askAny(request, DescribeTopicPartitionsResponse.class);
            for (var topic : page.topics()) found.merge(topic.name(), topic, TopicDetails::joined);
            var next = page.nextCursor();
            cursor = next == null ? null
                    : new DescribeTopicPartitionsRequest.Cursor(next.topicName(), next.partitionIndex());
        } while (cursor != null);
        return List.copyOf(found.values());
    }

    private static DescribeTopicPartitionsResponse.Topic joined(
            DescribeTopicPartitionsResponse.Topic one, DescribeTopicPartitionsResponse.Topic two) {
        var partitions = new ArrayList<>(one.partitions());
        partitions.addAll(two.partitions());
        return one.withPartitions(partitions);
    }

    private static List<DescribeTopicPartitionsResponse.Topic> fromMetadata(AdminRequest<MetadataResponse> metadata) {
        return metadata.await().topics().stream()
                .sorted(Comparator.comparing(MetadataResponse.Topic::name)).map(TopicDetails::topic).toList();
    }

    private static DescribeTopicPartitionsResponse.Topic topic(MetadataResponse.Topic heard) {
        var partitions = heard.partitions().stream()
                .sorted(Comparator.comparingInt(MetadataResponse.Partition::partitionIndex))
                .map(each -> new DescribeTopicPartitionsResponse.Partition(each.errorCode(), each.partitionIndex(),
                        each.leaderId(), each.leaderEpoch(), each.replicaNodes(), each.isrNodes(), null, null,
                        each.offlineReplicas()))
                .toList();
        return new DescribeTopicPartitionsResponse.Topic(heard.errorCode(), heard.name(), heard.topicId(),
                heard.isInternal(), partitions, heard.topicAuthorizedOperations());
    }
}
