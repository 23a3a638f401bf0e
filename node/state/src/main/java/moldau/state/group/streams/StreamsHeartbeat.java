package moldau.state.group.streams;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import moldau.state.group.common.Caller;
import moldau.state.group.common.Heartbeat;
import moldau.state.group.common.Heartbeat.Refusal;
import moldau.state.streams.CurrentTasks;
import moldau.state.streams.GroupTask;
import moldau.state.streams.TaskRoles;
import moldau.wire.message.StreamsGroupHeartbeatRequest;
import moldau.wire.message.StreamsGroupHeartbeatRequest.Tasks;
import moldau.wire.record.StreamsGroupMemberMetadataValue;
import moldau.wire.record.StreamsGroupMemberMetadataValue.ClientTag;

/// One heartbeat of a member of a streams group, and what it says.
record StreamsHeartbeat(Caller caller, StreamsGroupHeartbeatRequest request, StreamsLimits limits) {
    Heartbeat sender() {
        return new Heartbeat(request.groupId(), member(), request.instanceId(), request.rackId(),
                request.memberEpoch());
    }

    String member() {
        return request.memberId();
    }

    boolean joins() {
        return request.memberEpoch() == CurrentTasks.JOINS;
    }

    /// The tasks that the member says it has; null if it does not say.
    TaskRoles owned() {
        return request.activeTasks() == null ? null : new TaskRoles(
                tasks(request.activeTasks()), tasks(request.standbyTasks()), tasks(request.warmupTasks()));
    }

    private static Set<GroupTask> tasks(List<Tasks> rows) {
        return GroupTask.of(rows, Tasks::subtopologyId, Tasks::partitions);
    }

    /// Builds the member's metadata from the heartbeat. Omitted fields keep their values, but a join resets the
    /// endpoint.
    ///
    /// @param before null for a new member
    StreamsGroupMemberMetadataValue profile(StreamsGroupMemberMetadataValue before) {
        var it = (before == null ? StreamsGroupMemberMetadataValue.DEFAULT.withProcessId(member()) : before)
                .withClientId(caller.clientId()).withClientHost(caller.host());
        if (joins()) it = it.withTopologyEpoch(request.topology().epoch()).withUserEndpoint(null);
        if (before == null) it = it.withInstanceId(request.instanceId()).withRackId(null);
        if (request.rackId() != null) it = it.withRackId(request.rackId());
        if (request.rebalanceTimeoutMs() != -1) it = it.withRebalanceTimeoutMs(request.rebalanceTimeoutMs());
        if (request.processId() != null) it = it.withProcessId(request.processId());
        if (request.userEndpoint() != null) {
            it = it.withUserEndpoint(new StreamsGroupMemberMetadataValue.Endpoint(
                    request.userEndpoint().host(), request.userEndpoint().port()));
        }
        return request.clientTags() == null ? it : it.withClientTags(request.clientTags().stream()
                .map(each -> new ClientTag(each.key(), each.value())).sorted(Comparator.comparing(ClientTag::key))
                .toList());
    }

    /// Validates the request without the group's state. Returns the error message, or an empty string.
    String complaint() {
        Refusal refusal = sender().checkFields(true);
        if (refusal != null) return refusal.message();
        long lists = Stream.of(request.activeTasks(), request.standbyTasks(), request.warmupTasks())
                .filter(each -> each != null).count();
        if (lists != 0 && lists != 3) return "Active, standby and warm-up tasks must be sent together or not at all.";
        if (!joins()) return request.topology() == null ? "" : "A member can send its topology only when it joins.";
        if (request.rebalanceTimeoutMs() == -1) return "A member that joins has to send its rebalance timeout.";
        if (lists == 0 || !owned().isEmpty()) return "A member that joins has to send empty lists of tasks.";
        if (request.topology() == null) return "A member that joins has to send its topology.";
        return request.topology().subtopologies().stream().allMatch(each -> each.sourceTopicRegex().isEmpty())
                ? "" : "A streams group reads topics by name: patterns need group.protocol=classic.";
    }
}
