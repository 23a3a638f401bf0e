package moldau.client.admin;

import java.util.Map;
import moldau.client.TopicPartition;
import moldau.client.common.KafkaFuture;

/// The result of [Admin#listShareGroupOffsets]. A partition in which a group has no start offset maps to null.
public class ListShareGroupOffsetsResult {
    private final Map<String, KafkaFuture<Map<TopicPartition, SharePartitionOffsetInfo>>> futures;

    ListShareGroupOffsetsResult(Map<String, KafkaFuture<Map<TopicPartition, SharePartitionOffsetInfo>>> futures) {
        this.futures = futures;
    }

    /// Returns the offsets of one group.
    ///
    /// @throws IllegalArgumentException if the group was not in the request
    public KafkaFuture<Map<TopicPartition, SharePartitionOffsetInfo>> partitionsToOffsetInfo(String groupId) {
        return Answers.asked(futures, groupId);
    }

    public KafkaFuture<Map<String, Map<TopicPartition, SharePartitionOffsetInfo>>> all() {
        return Answers.together(futures);
    }
}
