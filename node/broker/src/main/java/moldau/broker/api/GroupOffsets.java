package moldau.broker.api;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.broker.coordinator.CoordinatorTopics;
import moldau.broker.mirror.MirrorCommits;
import moldau.broker.partition.Partition;
import moldau.state.Refusal;
import moldau.state.group.GroupErrors;
import moldau.state.group.offsets.LogStarts;
import moldau.wire.Errors;
import moldau.wire.message.OffsetCommitRequest;
import moldau.wire.message.OffsetCommitResponse;
import moldau.wire.message.OffsetDeleteRequest;
import moldau.wire.message.OffsetDeleteResponse;
import moldau.wire.message.OffsetFetchRequest;
import moldau.wire.message.OffsetFetchResponse;
import moldau.wire.message.TxnOffsetCommitRequest;
import moldau.wire.message.TxnOffsetCommitResponse;

/// Offsets that groups have committed: commit, fetch, delete (behaviours 142-147).
final class GroupOffsets {
    private static final int MANY_GROUPS = 8;

    /// Since this version of TxnOffsetCommit the offsets' partition joins the transaction by it (KIP-890).
    private static final int JOINS_SINCE = 5;

    private final GroupRouting routing;
    private final Local[] locals;

    /// @param locals one for each shard
    GroupOffsets(GroupRouting routing, Local[] locals) {
        this.routing = routing;
        this.locals = locals;
    }

    void commit(Request request, Responder responder) {
        OffsetCommitRequest body = Bodies.read(request, OffsetCommitRequest::read);
        if (MirrorCommits.isOfMirror(body)) {
            commitForMirror(request, responder, body);
            return;
        }
        routing.<OffsetCommitResponse>ask(request, body.groupId(), routing.whenLoaded(request),
                (coordinator, caller, _) -> coordinator.commitOffsets(caller, body),
                answer -> responder.send(answer::write),
                why -> responder.send(
                        GroupErrors.commitOffsets(body, GroupErrors.commitCode(why))::write));
    }

    private void commitForMirror(Request request, Responder responder, OffsetCommitRequest body) {
        Consumer<Short> refuse = code -> responder.send(GroupErrors.commitOffsets(body, code)::write);
        routing.<OffsetCommitResponse>ask(request, body.groupId(),
                (shard, _, next) -> {
                    if (MirrorCommits.isCurrent(body, shard.image())) next.run();
                    else request.back(() -> refuse.accept(Errors.COORDINATOR_NOT_AVAILABLE));
                },
                (coordinator, caller, _) -> coordinator.commitOffsets(caller, body.withMemberId("")),
                answer -> responder.send(answer::write), why -> refuse.accept(GroupErrors.commitCode(why)));
    }

    /// Commits that count when the producer's transaction does.
    void commitInTransaction(Request request, Responder responder) {
        TxnOffsetCommitRequest body = Bodies.read(request, TxnOffsetCommitRequest::read);
        Consumer<Short> refuse = code -> request.back(
                () -> responder.send(GroupErrors.commitOffsets(body, code)::write));
        if (body.groupId().isEmpty()) {
            refuse.accept(Errors.INVALID_GROUP_ID);
            return;
        }
        routing.<TxnOffsetCommitResponse>ask(request, body.groupId(),
                (shard, index, next) -> {
                    Partition partition = shard.partition(CoordinatorTopics.OFFSETS, index);
                    if (partition == null || !partition.isLeader() || !shard.loadProducers(partition)) {
                        refuse.accept(Errors.NOT_COORDINATOR);
                        return;
                    }
                    verify(request, body, partition, next, refuse);
                },
                (coordinator, caller, _) -> coordinator.commitOffsets(caller, body),
                answer -> responder.send(answer::write),
                why -> responder.send(GroupErrors.commitOffsets(body, GroupErrors.commitCode(why))::write));
    }

    private void verify(
            Request request, TxnOffsetCommitRequest body, Partition partition, Runnable next, Consumer<Short> refuse) {
        var writer = new Participation.Writer(body.transactionalId(), body.producerId(), body.producerEpoch(),
                request.version() >= JOINS_SINCE);
        locals[partition.shard().loop().index()].participation().ask(partition, writer, verdict -> request.run(() -> {
            short error = verdict != Errors.NONE ? TransactionErrors.ofOffsets(verdict, request.version())
                    : producerError(partition, body);
            if (error != Errors.NONE) refuse.accept(error);
            else next.run();
        }));
    }

    /// The log would refuse such a producer's batch. No coordinator has checked it if verification is switched off.
    private static short producerError(Partition partition, TxnOffsetCommitRequest body) {
        if (body.producerId() < 0) return Errors.INVALID_PRODUCER_ID_MAPPING;
        int leastEpoch = Math.max(0, partition.log().producers().epoch(body.producerId()));
        return body.producerEpoch() < leastEpoch ? Errors.INVALID_PRODUCER_EPOCH : Errors.NONE;
    }

    void delete(Request request, Responder responder) {
        OffsetDeleteRequest body = Bodies.read(request, OffsetDeleteRequest::read);
        if (body.groupId().isEmpty()) {
            responder.send(GroupErrors.deleteOffsets(Errors.INVALID_GROUP_ID)::write);
            return;
        }
        routing.<OffsetDeleteResponse>ask(request, body.groupId(),
                (coordinator, _, _) -> coordinator.deleteOffsets(body),
                answer -> responder.send(answer::write),
                why -> responder.send(GroupErrors.deleteOffsets(GroupErrors.code(why))::write));
    }

    void fetch(Request request, Responder responder) {
        OffsetFetchRequest body = Bodies.read(request, OffsetFetchRequest::read);
        if (request.version() < MANY_GROUPS) {
            fetchOne(request, responder, body);
            return;
        }
        var gather = new Gather<OffsetFetchResponse.Group>(request, groups -> responder.send(
                OffsetFetchResponse.DEFAULT.withGroups(List.copyOf(groups))::write));
        for (OffsetFetchRequest.Group group : body.groups()) {
            var slot = gather.slot();
            OffsetFetchRequest one = body.withGroups(List.of(group));
            fetch(request, group.groupId(), one, answer -> slot.put(answer.groups().getFirst()),
                    why -> slot.put(GroupErrors.fetchOffsets(group, GroupErrors.code(why))));
        }
        gather.allAsked();
    }

    private void fetchOne(Request request, Responder responder, OffsetFetchRequest body) {
        fetch(request, body.groupId(), body, answer -> responder.send(answer::write),
                why -> responder.send(GroupErrors.fetchOffsets(
                        body, request.version(), GroupErrors.code(why))::write));
    }

    /// @param body for that group alone
    private void fetch(Request request, String group, OffsetFetchRequest body, Consumer<OffsetFetchResponse> answer,
            Consumer<Refusal> refused) {
        var starts = new ArrayList<LogStarts.Answer>(0);
        GroupRouting.Before inquire = (shard, partition, next) -> {
            Local local = locals[shard.loop().index()];
            List<LogStarts.Question> questions = local.groups().questionsBefore(partition, body);
            if (questions.isEmpty()) {
                next.run();
                return;
            }
            new LogStartInquiry(shard, local.leaders(), request, group, found -> {
                starts.addAll(found);
                next.run();
            }).begin(questions);
        };
        routing.ask(request, group, inquire,
                (coordinator, caller, _) -> coordinator.fetchOffsets(caller, body, starts), answer, refused);
    }
}
