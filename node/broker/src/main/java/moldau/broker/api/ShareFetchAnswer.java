package moldau.broker.api;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import moldau.broker.share.ShareReading;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.PartitionImage;
import moldau.state.cluster.TopicImage;
import moldau.state.share.SharePartition.Objection;
import moldau.state.share.SharePartitionKey;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.ShareAcknowledgeResponse;
import moldau.wire.message.ShareFetchResponse;
import moldau.wire.message.ShareFetchResponse.Partition;

/// Builds a ShareFetch or ShareAcknowledge response, including the leaders of partitions that this broker does not
/// lead.
final class ShareFetchAnswer {
    private final String listener;
    private final Map<Uuid, Map<Integer, Partition>> rows = new LinkedHashMap<>();
    private final Set<ShareFetchResponse.Node> nodes = new LinkedHashSet<>();
    private ClusterImage image;
    /// Null if the request reads nothing.
    private ShareReading reading;

    /// @param listener the listener that the client is connected to
    ShareFetchAnswer(ClusterImage image, String listener) {
        this.image = image;
        this.listener = listener;
    }

    /// Sets the metadata from which the response takes the current leaders.
    void asOf(ClusterImage now) {
        image = now;
    }

    void readBy(ShareReading it) {
        reading = it;
    }

    void delivered(ShareReading.Row it) {
        change(it.key(), Errors.NONE, row -> row.withRecords(it.records()).withAcquiredRecords(it.acquired().stream()
                .map(batch -> new ShareFetchResponse.Acquired(batch.first(), batch.last(), (short) batch.deliveries()))
                .toList()));
    }

    void refused(SharePartitionKey key, Objection it) {
        change(key, it.error(), row -> row.withErrorCode(it.error()).withErrorMessage(it.why()));
    }

    void acknowledged(SharePartitionKey key, Objection it) {
        change(key, it.error(), row -> row.withAcknowledgeErrorCode(it.error()).withAcknowledgeErrorMessage(it.why()));
    }

    private void change(SharePartitionKey key, short error, UnaryOperator<Partition> change) {
        Map<Integer, Partition> topic = rows.computeIfAbsent(key.topicId(), _ -> new LinkedHashMap<>());
        Partition row = change.apply(topic.getOrDefault(key.partition(),
                Partition.DEFAULT.withPartitionIndex(key.partition())));
        topic.put(key.partition(), error == Errors.NOT_LEADER_OR_FOLLOWER ? row.withCurrentLeader(leader(key)) : row);
    }

    private ShareFetchResponse.Leader leader(SharePartitionKey key) {
        TopicImage topic = image.topic(key.topicId());
        PartitionImage partition = topic == null ? null : topic.partition(key.partition());
        BrokerImage broker = partition == null ? null : image.broker(partition.leader());
        BrokerImage.Listener at = broker == null ? null : broker.listener(listener);
        if (at == null) return new ShareFetchResponse.Leader(-1, -1);
        nodes.add(new ShareFetchResponse.Node(broker.id(), at.host(), at.port(), broker.rack()));
        return new ShareFetchResponse.Leader(broker.id(), partition.leaderEpoch());
    }

    ShareFetchResponse fetched(int lockMs) {
        if (reading != null) reading.releaseMemory();
        var topics = new ArrayList<ShareFetchResponse.Topic>(rows.size());
        rows.forEach((id, partitions) -> topics.add(new ShareFetchResponse.Topic(id,
                List.copyOf(partitions.values()))));
        return new ShareFetchResponse(0, Errors.NONE, null, lockMs, topics, List.copyOf(nodes));
    }

    ShareAcknowledgeResponse acknowledged(int lockMs) {
        var topics = new ArrayList<ShareAcknowledgeResponse.Topic>(rows.size());
        rows.forEach((id, partitions) -> topics.add(new ShareAcknowledgeResponse.Topic(id, partitions.values().stream()
                .map(row -> new ShareAcknowledgeResponse.Partition(
                        row.partitionIndex(), row.acknowledgeErrorCode(), row.acknowledgeErrorMessage(),
                        new ShareAcknowledgeResponse.Leader(row.currentLeader().leaderId(),
                                row.currentLeader().leaderEpoch())))
                .toList())));
        return new ShareAcknowledgeResponse(0, Errors.NONE, null, lockMs, topics, nodes.stream()
                .map(node -> new ShareAcknowledgeResponse.Node(node.nodeId(), node.host(), node.port(), node.rack()))
                .toList());
    }
}
