package moldau.client.admin;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Describes a member of a streams group.
public record StreamsGroupMemberDescription(
        String memberId, int memberEpoch, Optional<String> instanceId, Optional<String> rackId, String clientId,
        String clientHost, int topologyEpoch, String processId, Optional<Endpoint> userEndpoint,
        Map<String, String> clientTags, List<TaskOffset> taskOffsets, List<TaskOffset> taskEndOffsets,
        StreamsGroupMemberAssignment assignment, StreamsGroupMemberAssignment targetAssignment, boolean isClassic) {
    /// The address at which a member answers queries.
    public record Endpoint(String host, int port) {}

    /// The sum of the offsets of a task's changelogs.
    public record TaskOffset(String subtopologyId, int partition, long offset) {}
}
