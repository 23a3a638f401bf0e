package moldau.client.consumer;

import java.util.Objects;
import java.util.Optional;

/// Who commits in a transaction: a member of a group, in one of its generations.
public class ConsumerGroupMetadata {
    private final String groupId;
    private final int generationId;
    private final String memberId;
    private final Optional<String> groupInstanceId;

    public ConsumerGroupMetadata(
            String groupId, int generationId, String memberId, Optional<String> groupInstanceId) {
        this.groupId = Objects.requireNonNull(groupId, "group.id is null");
        this.generationId = generationId;
        this.memberId = Objects.requireNonNull(memberId, "the member id is null");
        this.groupInstanceId = Objects.requireNonNull(groupInstanceId);
    }

    /// Of no member, so that the group cannot refuse a transaction of one that it has expelled.
    ///
    /// @deprecated [Consumer#groupMetadata] tells who the consumer is.
    @Deprecated
    public ConsumerGroupMetadata(String groupId) {
        this(groupId, -1, "", Optional.empty());
    }

    public String groupId() {
        return groupId;
    }

    public int generationId() {
        return generationId;
    }

    public String memberId() {
        return memberId;
    }

    public Optional<String> groupInstanceId() {
        return groupInstanceId;
    }

    @Override
    public boolean equals(Object other) {
        return this == other || other instanceof ConsumerGroupMetadata that
                && generationId == that.generationId && groupId.equals(that.groupId)
                && memberId.equals(that.memberId) && groupInstanceId.equals(that.groupInstanceId);
    }

    @Override
    public int hashCode() {
        return Objects.hash(groupId, generationId, memberId, groupInstanceId);
    }

    @Override
    public String toString() {
        return "GroupMetadata(groupId = " + groupId + ", generationId = " + generationId
                + ", memberId = " + memberId + ", groupInstanceId = " + groupInstanceId.orElse("")
                + ")";
    }
}
