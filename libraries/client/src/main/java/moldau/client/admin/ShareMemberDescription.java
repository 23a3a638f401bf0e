package moldau.client.admin;

import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// A member of a share group.
public record ShareMemberDescription(
        String consumerId, Optional<String> rackId, String clientId, String host, ShareMemberAssignment assignment,
        int memberEpoch) {
    public ShareMemberDescription {
        consumerId = Objects.requireNonNullElse(consumerId, "");
        clientId = Objects.requireNonNullElse(clientId, "");
        host = Objects.requireNonNullElse(host, "");
        assignment = Objects.requireNonNullElse(assignment, new ShareMemberAssignment(Set.of()));
    }
}
