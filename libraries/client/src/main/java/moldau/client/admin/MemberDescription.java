package moldau.client.admin;

import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Describes a member of a group.
///
/// @param targetAssignment empty in a classic group
/// @param upgraded whether the member uses the consumer group protocol; empty in a classic group
public record MemberDescription(
        String consumerId, Optional<String> groupInstanceId, Optional<String> rackId, String clientId, String host,
        MemberAssignment assignment, Optional<MemberAssignment> targetAssignment, Optional<Integer> memberEpoch,
        Optional<Boolean> upgraded) {
    public MemberDescription {
        consumerId = Objects.toString(consumerId, "");
        clientId = Objects.toString(clientId, "");
        host = Objects.toString(host, "");
        assignment = assignment == null ? new MemberAssignment(Set.of()) : assignment;
    }

    /// @deprecated This constructor lacks the fields that newer brokers report.
    @Deprecated
    public MemberDescription(String memberId, Optional<String> groupInstanceId, String clientId, String host,
            MemberAssignment assignment, Optional<MemberAssignment> targetAssignment, Optional<Integer> memberEpoch,
            Optional<Boolean> upgraded) {
        this(memberId, groupInstanceId, Optional.empty(), clientId, host, assignment, targetAssignment, memberEpoch,
                upgraded);
    }

    /// @deprecated This constructor lacks the fields that newer brokers report.
    @Deprecated
    public MemberDescription(String memberId, Optional<String> groupInstanceId, String clientId, String host,
            MemberAssignment assignment, Optional<MemberAssignment> targetAssignment) {
        this(memberId, groupInstanceId, clientId, host, assignment, targetAssignment, Optional.empty(),
                Optional.empty());
    }

    /// @deprecated This constructor lacks the fields that newer brokers report.
    @Deprecated
    public MemberDescription(
            String memberId, Optional<String> groupInstanceId, String clientId, String host,
                    MemberAssignment assignment) {
        this(memberId, groupInstanceId, clientId, host, assignment, Optional.empty());
    }

    /// @deprecated This constructor lacks the fields that newer brokers report.
    @Deprecated
    public MemberDescription(String memberId, String clientId, String host, MemberAssignment assignment) {
        this(memberId, Optional.empty(), clientId, host, assignment);
    }
}
