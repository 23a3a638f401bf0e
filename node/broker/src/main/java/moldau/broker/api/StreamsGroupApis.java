package moldau.broker.api;

import java.util.List;
import moldau.base.Printable;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.broker.controller.ControllerChannel;
import moldau.broker.coordinator.CoordinatorTopics;
import moldau.broker.partition.Shards;
import moldau.state.cluster.Features;
import moldau.state.cluster.TopicNames;
import moldau.state.group.GroupErrors;
import moldau.state.group.streams.StreamsAnswer;
import moldau.state.streams.GroupStatus;
import moldau.state.streams.GroupTopology;
import moldau.wire.Errors;
import moldau.wire.message.StreamsGroupDescribeRequest;
import moldau.wire.message.StreamsGroupDescribeResponse;
import moldau.wire.message.StreamsGroupHeartbeatRequest;
import moldau.wire.message.StreamsGroupHeartbeatResponse;
import moldau.wire.message.StreamsGroupTopologyDescriptionUpdateRequest;
import moldau.wire.message.StreamsGroupTopologyDescriptionUpdateResponse;

/// Streams groups (KIP-1071): the heartbeat, which is all that members send, and descriptions. They are served where
/// `streams.version` is 1 or more and `group.coordinator.rebalance.protocols` names them.
final class StreamsGroupApis {
    /// The status of a topology description (KIP-1331) that is not stored. Only a plug-in would store one.
    private static final byte NOT_STORED = 1;

    private final GroupRouting routing;
    private final Shards shards;
    private final boolean isNamed;
    private final InternalTopicCreation[] creations;

    /// @param isNamed whether `group.coordinator.rebalance.protocols` includes streams groups
    StreamsGroupApis(GroupRouting routing, Shards shards, int loops, ControllerChannel controller, boolean isNamed) {
        this.routing = routing;
        this.shards = shards;
        this.isNamed = isNamed;
        this.creations = new InternalTopicCreation[loops];
        for (int i = 0; i < loops; i++) creations[i] = new InternalTopicCreation(controller);
    }

    private boolean areServed(Request request) {
        return isNamed && shards.on(request.loop()).image().feature(Features.STREAMS) > 0;
    }

    void heartbeat(Request request, Responder responder) {
        StreamsGroupHeartbeatRequest body = Bodies.read(request, StreamsGroupHeartbeatRequest::read);
        if (!areServed(request)) {
            responder.send(GroupErrors.streamsGroupHeartbeat(Errors.UNSUPPORTED_VERSION, null)::write);
            return;
        }
        String complaint = body.topology() == null ? "" : validationError(GroupTopology.of(body.topology()));
        if (!complaint.isEmpty()) {
            responder.send(GroupErrors.streamsGroupHeartbeat(Errors.STREAMS_INVALID_TOPOLOGY, complaint)::write);
            return;
        }
        routing.<StreamsAnswer>askAsMember(request, body.groupId(),
                (coordinator, caller, _) -> coordinator.streamsGroupHeartbeat(caller, body),
                answer -> responder.send(withTopics(request, answer)::write),
                why -> responder.send(GroupErrors.streamsGroupHeartbeat(GroupErrors.code(why), null)::write));
    }

    /// Validates the topology's topic names, and returns the error message or an empty string.
    private static String validationError(GroupTopology topology) {
        for (String each : topology.allTopics()) {
            if (CoordinatorTopics.has(each)) {
                return "Topic " + each + " is internal to the cluster and cannot be used in a topology.";
            }
            if (!TopicNames.isLegal(each)) return "'" + Printable.escape(each) + "' is not a valid topic name.";
        }
        return "";
    }

    /// Starts creating missing internal topics, and adds any reason why that fails to the response's status.
    private StreamsGroupHeartbeatResponse withTopics(Request request, StreamsAnswer answer) {
        if (answer.missing().isEmpty()) return answer.response();
        String hindrance = creations[request.loop().index()].create(answer.missing(), request,
                shards.on(request.loop()));
        return answer.response().withStatus(answer.response().status().stream()
                .map(each -> GroupStatus.MISSING_INTERNAL_TOPICS.is(each)
                        ? each.withStatusDetail(each.statusDetail() + hindrance) : each)
                .toList());
    }

    void describe(Request request, Responder responder) {
        StreamsGroupDescribeRequest body = Bodies.read(request, StreamsGroupDescribeRequest::read);
        var gather = new Gather<StreamsGroupDescribeResponse.Group>(request,
                groups -> responder.send(new StreamsGroupDescribeResponse(0, List.copyOf(groups))::write));
        for (String id : body.groupIds()) {
            var slot = gather.slot();
            var nothing = StreamsGroupDescribeResponse.Group.DEFAULT.withGroupId(id);
            if (!areServed(request)) {
                slot.put(nothing.withErrorCode(Errors.UNSUPPORTED_VERSION));
                continue;
            }
            if (id.isEmpty()) {
                slot.put(nothing.withErrorCode(Errors.INVALID_GROUP_ID));
                continue;
            }
            routing.<StreamsGroupDescribeResponse.Group>ask(request, id,
                    (coordinator, _, _) -> coordinator.describeStreamsGroup(id),
                    group -> slot.put(completed(group, body)),
                    why -> slot.put(nothing.withErrorCode(GroupErrors.code(why))));
        }
        gather.allAsked();
    }

    private static StreamsGroupDescribeResponse.Group completed(
            StreamsGroupDescribeResponse.Group group, StreamsGroupDescribeRequest asked) {
        if (group.errorCode() != Errors.NONE) return group;
        var it = asked.includeTopologyDescription() ? group.withTopologyDescriptionStatus(NOT_STORED) : group;
        return asked.includeAuthorizedOperations() ? it.withAuthorizedOperations(AuthorizedOperations.GROUP) : it;
    }

    /// Responds as Kafka does without a plug-in for topology descriptions. This broker never asks a member for one.
    static void describeTopology(Request request, Responder responder) {
        Bodies.read(request, StreamsGroupTopologyDescriptionUpdateRequest::read);
        responder.send(StreamsGroupTopologyDescriptionUpdateResponse.DEFAULT.withErrorCode(Errors.UNSUPPORTED_VERSION)
                .withErrorMessage("This broker does not store topology descriptions.")::write);
    }
}
