package moldau.broker.api;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.broker.coordinator.GroupCoordinators;
import moldau.broker.partition.Shards;
import moldau.broker.share.ShareLoop;
import moldau.broker.share.ShareStateMessages;
import moldau.state.cluster.Features;
import moldau.state.group.GroupErrors;
import moldau.state.group.share.ShareErrands;
import moldau.state.group.share.ShareOffsets.Permission;
import moldau.state.share.SharePartitionKey;
import moldau.state.share.ShareStateRequest;
import moldau.state.share.ShareStateResult;
import moldau.wire.Errors;
import moldau.wire.message.ShareGroupDescribeRequest;
import moldau.wire.message.ShareGroupDescribeResponse;
import moldau.wire.message.ShareGroupHeartbeatRequest;
import moldau.wire.message.ShareGroupHeartbeatResponse;

/// Handles the heartbeats and descriptions of share groups (KIP-932), and sends the group coordinator's requests to the
/// share coordinators. It requires `share.version` 1 or later.
final class ShareGroupApis {
    static final String OFF =
            "Share groups are off: kafka-features.sh upgrade --feature share.version=1 turns them on.";

    private final GroupRouting routing;
    private final Shards shards;
    private final ShareLoop[] loops;

    /// The result of a group coordinator's requests to share coordinators.
    ///
    /// @param leave whether the group coordinator has allowed the operation
    /// @param answers one for each of `questions`; there are none unless `leave` is granted
    record Outcome(Permission leave, List<ShareStateRequest> questions, List<ShareStateResult> answers) {
        static Outcome refused(short error, String why) {
            return new Outcome(new Permission(error, why), List.of(), List.of());
        }

        /// The first refusal by a share coordinator about these partitions; [ShareStateResult#DONE] if there is none.
        ShareStateResult about(Predicate<SharePartitionKey> which) {
            for (int i = 0; i < questions.size(); i++) {
                if (answers.get(i).isRefusal() && which.test(questions.get(i).key())) return answers.get(i);
            }
            return ShareStateResult.DONE;
        }
    }

    ShareGroupApis(GroupRouting routing, Shards shards, ShareLoop[] loops) {
        this.routing = routing;
        this.shards = shards;
        this.loops = loops;
    }

    boolean areServed(Request request) {
        return shards.on(request.loop()).image().feature(Features.SHARE) > 0;
    }

    void heartbeat(Request request, Responder responder) {
        ShareGroupHeartbeatRequest body = Bodies.read(request, ShareGroupHeartbeatRequest::read);
        if (!areServed(request)) {
            responder.send(ShareGroupHeartbeatResponse.DEFAULT
                    .withErrorCode(Errors.UNSUPPORTED_VERSION).withErrorMessage(OFF)::write);
            return;
        }
        routing.<ShareErrands<ShareGroupHeartbeatResponse>>askAsMember(request, body.groupId(),
                (coordinator, caller, _) -> coordinator.shareGroupHeartbeat(caller, body),
                it -> {
                    // Failed requests to share coordinators are retried after a later heartbeat.
                    if (!it.questions().isEmpty()) run(request, body.groupId(), it.questions(), _ -> {});
                    responder.send(it.answer()::write);
                },
                why -> responder.send(ShareGroupHeartbeatResponse.DEFAULT.withErrorCode(GroupErrors.code(why))::write));
    }

    void describe(Request request, Responder responder) {
        ShareGroupDescribeRequest body = Bodies.read(request, ShareGroupDescribeRequest::read);
        var gather = new Gather<ShareGroupDescribeResponse.Group>(request,
                groups -> responder.send(new ShareGroupDescribeResponse(0, List.copyOf(groups))::write));
        for (String id : body.groupIds()) {
            var slot = gather.slot();
            var nothing = ShareGroupDescribeResponse.Group.DEFAULT.withGroupId(id);
            if (!areServed(request)) {
                slot.put(nothing.withErrorCode(Errors.UNSUPPORTED_VERSION).withErrorMessage(OFF));
                continue;
            }
            if (id.isEmpty()) {
                slot.put(nothing.withErrorCode(Errors.INVALID_GROUP_ID));
                continue;
            }
            routing.<ShareGroupDescribeResponse.Group>ask(request, id,
                    (coordinator, _, _) -> coordinator.shareMembers().describe(id),
                    group -> slot.put(body.includeAuthorizedOperations() && group.errorCode() == Errors.NONE
                            ? group.withAuthorizedOperations(AuthorizedOperations.GROUP) : group),
                    why -> slot.put(nothing.withErrorCode(GroupErrors.code(why))));
        }
        gather.allAsked();
    }

    /// Deletes the share coordinators' state of a group that is about to be deleted, if it is a share group.
    ///
    /// @param done gets the error that prevents the group's deletion, or [Permission#GRANTED]
    void forget(Request request, String group, Consumer<Permission> done) {
        GroupCoordinators.Question<ShareErrands<Permission>> all =
                (coordinator, caller, _) -> coordinator.shareOffsets().delete(caller, group, _ -> true);
        change(request, group, all, it -> {
            ShareStateResult refusal = it.about(_ -> true);
            done.accept(it.leave().error() == Errors.GROUP_ID_NOT_FOUND ? Permission.GRANTED
                    : refusal.isRefusal() ? new Permission(refusal.error(), refusal.why()) : it.leave());
        });
    }

    /// Gets the state changes from the group coordinator, sends them to the share coordinators, and reports the results
    /// back.
    void change(
            Request request, String group, GroupCoordinators.Question<ShareErrands<Permission>> question,
            Consumer<Outcome> done) {
        routing.ask(request, group, question, it -> {
            if (it.questions().isEmpty()) done.accept(new Outcome(it.answer(), List.of(), List.of()));
            else run(request, group, it.questions(), done);
        }, why -> done.accept(Outcome.refused(GroupErrors.code(why), null)));
    }

    private void run(Request request, String group, List<ShareStateRequest> questions, Consumer<Outcome> done) {
        var gather = new Gather<ShareStateResult>(request, answers -> routing.<Permission>ask(request, group,
                (coordinator, _, _) -> coordinator.shareOffsets().stateRequestsDone(group, questions, answers),
                leave -> done.accept(new Outcome(leave, questions, answers)),
                why -> done.accept(Outcome.refused(GroupErrors.code(why), null))));
        for (ShareStateRequest each : questions) {
            loops[request.loop().index()].states().ask(each, request, gather.slot()::put);
        }
        gather.allAsked();
    }

    /// Handles the five share state APIs, which other brokers send to this broker's share coordinators.
    void state(Request request, Responder responder) {
        var body = Bodies.read(request, request.api()::readRequest);
        List<ShareStateRequest> questions = ShareStateMessages.questions(body);
        var gather = new Gather<ShareStateResult>(request,
                answers -> responder.send(ShareStateMessages.response(body, answers.iterator())::write));
        for (ShareStateRequest each : questions) {
            loops[request.loop().index()].states().askHere(each, request, gather.slot()::put);
        }
        gather.allAsked();
    }
}
