package moldau.client.engine;

import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import moldau.client.TopicPartition;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.wire.Uuid;

/// The group metadata of one of our consumers. It also tells a producer which topics the consumer reads, so that the
/// offsets of a transaction cannot reach a later topic of the same name.
public final class ReadingMember extends ConsumerGroupMetadata {
    private final Function<Map<TopicPartition, OffsetAndMetadata>, Sources> sources;

    /// The topics that offsets were read from.
    ///
    /// @param clusterId null if it is not known
    /// @param topicIds by name, as far as they are known
    public record Sources(String clusterId, Map<String, Uuid> topicIds) {
        public static final Sources UNKNOWN = new Sources(null, Map.of());
    }

    /// @param sources is asked on any thread, and at each commit, because a program may keep this metadata for long
    public ReadingMember(String groupId, int generationId, String memberId, Optional<String> groupInstanceId,
            Function<Map<TopicPartition, OffsetAndMetadata>, Sources> sources) {
        super(groupId, generationId, memberId, groupInstanceId);
        this.sources = sources;
    }

    /// The topics that a member has read these offsets from.
    public static Sources sources(ConsumerGroupMetadata member, Map<TopicPartition, OffsetAndMetadata> offsets) {
        return member instanceof ReadingMember ours ? ours.sources.apply(offsets) : Sources.UNKNOWN;
    }
}
