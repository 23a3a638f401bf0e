package moldau.records.key;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.acl.AclOperation;
import moldau.wire.message.MetadataResponse;

/// The logs of a topic, as a writer may look at them now.
///
/// @param partitionCount 0 if the topic does not exist
/// @param logs of the partitions that have a leader
record TopicLogs(ClusterAdmin admin, Uuid topicId, int partitionCount, boolean isReadable, List<Log> logs) {
    record Log(TopicPartition partition, long start, long end) {}

    /// @param key is valid only during the call that hands it over
    record Keyed(ByteBuffer key, long timestampMs, boolean isTombstone, boolean isTransactional) {}

    /// How far a read has come.
    record Progress(long nextOffset, long bytes) {}

    /// Blocks.
    static TopicLogs of(ClusterAdmin admin, String topic) {
        // This asks for the user's permissions too, because a refused fetch would be a denial in the audit log.
        MetadataResponse.Topic found = admin.topics().metadataRequest(List.of(topic), true).await().topics().getFirst();
        int count = found.partitions().size();
        boolean isReadable = found.errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION
                || (Math.max(0, found.topicAuthorizedOperations()) & 1 << AclOperation.READ.code()) != 0;
        if (count == 0) return new TopicLogs(admin, found.topicId(), count, isReadable, List.of());
        // A writer must not wait for a partition that it may never write to.
        List<TopicPartition> led = found.partitions().stream().filter(each -> each.leaderId() >= 0)
                .map(each -> new TopicPartition(topic, each.partitionIndex())).toList();
        Map<TopicPartition, Long> starts = admin.offsets().at(led, AdminOffsets.EARLIEST);
        Map<TopicPartition, Long> ends = admin.offsets().at(led, AdminOffsets.LATEST);
        return new TopicLogs(admin, found.topicId(), count, isReadable,
                led.stream().map(each -> new Log(each, starts.get(each), ends.get(each))).toList());
    }

    static byte[] copy(ByteBuffer key) {
        var bytes = new byte[key.remaining()];
        key.get(key.position(), bytes);
        return bytes;
    }
}
