package moldau.state.group.consumer;

import java.util.List;
import moldau.state.group.common.Heartbeat;
import moldau.state.group.common.Heartbeat.Refusal;
import moldau.wire.Errors;
import moldau.wire.message.ConsumerGroupHeartbeatRequest;

/// What a ConsumerGroupHeartbeat must say, whatever the group is like.
final class HeartbeatChecks {
    /// Since then members make their own ids (KIP-1082).
    private static final int OWN_MEMBER_ID_SINCE = 1;

    private HeartbeatChecks() {
    }

    static Heartbeat sender(ConsumerGroupHeartbeatRequest request) {
        return new Heartbeat(request.groupId(), request.memberId(), request.instanceId(), request.rackId(),
                request.memberEpoch());
    }

    /// @return the refusal, or null if nothing is wrong
    static Refusal check(ConsumerGroupHeartbeatRequest request, int version, List<String> assignors) {
        int epoch = request.memberEpoch();
        Refusal refusal = sender(request).checkFields(
                version >= OWN_MEMBER_ID_SINCE || epoch > Heartbeat.JOINS || epoch == Heartbeat.LEAVES);
        if (refusal == null && epoch == Heartbeat.JOINS) refusal = checkJoin(request);
        if (refusal != null) return refusal;
        String assignor = request.serverAssignor();
        // Apache Kafka's integration tests match on this text.
        return assignor == null || assignors.contains(assignor)
                ? null
                : new Refusal(Errors.UNSUPPORTED_ASSIGNOR, "ServerAssignor " + assignor
                        + " is not supported. Supported assignors: "
                        + String.join(", ", assignors) + ".");
    }

    private static Refusal checkJoin(ConsumerGroupHeartbeatRequest request) {
        if (request.rebalanceTimeoutMs() == -1) {
            return Refusal.invalid("A member that joins has to send its rebalance timeout.");
        }
        if (request.topicPartitions() == null || !request.topicPartitions().isEmpty()) {
            return Refusal.invalid("A member that joins has to send an empty list of partitions.");
        }
        return request.subscribedTopicNames() == null && request.subscribedTopicRegex() == null
                ? Refusal.invalid("A member that joins has to name its topics or a regular expression.")
                : null;
    }
}
