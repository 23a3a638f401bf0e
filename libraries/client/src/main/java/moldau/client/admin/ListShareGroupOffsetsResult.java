package moldau.client.admin;

import java.util.Map;
import moldau.client.TopicPartition;
import moldau.client.common.KafkaFuture;

/// How far share groups are; null for a partition with which a group has not begun.
public class ListShareGroupOffsetsResult {
    private final Map<String, KafkaFuture<Map<TopicPartition, SharePartitionOffsetInfo>>> futures;

    ListShareGroupOffsetsResult(Map<String, KafkaFuture<Map<TopicPartition, SharePartitionOffsetInfo>>> futures) {
        this.futures = futures;
    }

    /// @throws IllegalArgumentException if the group was not asked for
    public KafkaFuture<Map<TopicPartition, SharePartitionOffsetInfo>> partitionsToOffsetInfo(String groupId) {
        return Answers.asked(futures, groupId);
    }

    public KafkaFuture<Map<String, Map<TopicPartition, SharePartitionOffsetInfo>>> all() {
        return Answers.together(futures);
    }
}
