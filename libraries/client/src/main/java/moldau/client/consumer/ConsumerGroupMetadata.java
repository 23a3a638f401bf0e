package moldau.client.consumer;

import java.util.Objects;
import java.util.Optional;

/// The identity of a group member, with which a transaction commits that member's offsets.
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

    /// Creates metadata without a member, so the group cannot reject offsets from a consumer that has lost its
    /// partitions.
    ///
    /// @deprecated Use [Consumer#groupMetadata].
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
