package moldau.broker.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.broker.coordinator.CoordinatorTopics;
import moldau.broker.coordinator.TransactionCoordinators;
import moldau.broker.partition.Shards;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.message.AddOffsetsToTxnRequest;
import moldau.wire.message.AddOffsetsToTxnResponse;
import moldau.wire.message.AddPartitionsToTxnRequest;
import moldau.wire.message.AddPartitionsToTxnResponse;
import moldau.wire.message.DescribeTransactionsRequest;
import moldau.wire.message.DescribeTransactionsResponse;
import moldau.wire.message.EndTxnRequest;
import moldau.wire.message.EndTxnResponse;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.message.InitProducerIdResponse;
import moldau.wire.message.ListTransactionsRequest;
import moldau.wire.message.ListTransactionsResponse;

/// Handles the requests that producers, brokers and tools send to transaction coordinators.
final class Transactions {
    /// From this version on, AddPartitionsToTxn comes from brokers and can hold several transactions.
    private static final int BY_LEADERS_SINCE = 4;
    /// Earlier versions report PRODUCER_FENCED as INVALID_PRODUCER_EPOCH.
    private static final int FENCED_SINCE = 2;

    private final Shards shards;
    private final Routing routing;
    private final TransactionCoordinators[] coordinators;
    private final AutoCreation autoCreation;

    /// @param coordinators one for each shard
    Transactions(int nodeId, Shards shards, TransactionCoordinators[] coordinators, AutoCreation autoCreation) {
        this.shards = shards;
        this.routing = new Routing(nodeId, shards, CoordinatorTopics.TRANSACTIONS);
        this.coordinators = coordinators;
        this.autoCreation = autoCreation;
    }

    /// Asks the coordinator of a transactional id; the answer comes on the request's loop.
    ///
    /// @param refused gets an error code instead
    private <A> void callCoordinator(
            Request request, String id, TransactionCoordinators.Question<A> question, Consumer<A> answer,
            Consumer<Short> refused) {
        routing.to(request, id, (shard, partition) -> coordinators[shard.loop().index()].ask(partition,
                        Routing.backTo(request, answer, why -> refused.accept(TransactionErrors.code(why))), question),
                why -> refused.accept(TransactionErrors.code(why)));
    }

    void init(Request request, InitProducerIdRequest body, Responder responder) {
        String id = body.transactionalId();
        Consumer<Short> refused = code -> responder.send(InitProducerIdResponse.DEFAULT
                .withErrorCode(code).withProducerId(-1).withProducerEpoch((short) -1)::write);
        routing.to(request, id, (shard, partition) -> coordinators[shard.loop().index()]
                        .<InitProducerIdResponse>ask(partition, Routing.backTo(request,
                                answer -> responder.send(answer::write),
                                why -> refused.accept(TransactionErrors.code(why))),
                                coordinator -> coordinator.needsProducerId(id),
                                (coordinator, freshId) ->
                                        coordinator.initProducerId(body, request.version(), freshId)),
                why -> refused.accept(TransactionErrors.code(why)));
    }

    void end(Request request, Responder responder) {
        EndTxnRequest body = Bodies.read(request, EndTxnRequest::read);
        String id = body.transactionalId();
        Consumer<Short> refused = code -> responder.send(EndTxnResponse.DEFAULT.withErrorCode(code)::write);
        routing.to(request, id, (shard, partition) -> coordinators[shard.loop().index()]
                        .end(partition, body, request.version(), Routing.backTo(request,
                                answer -> responder.send(answer::write),
                                why -> refused.accept(TransactionErrors.code(why)))),
                why -> refused.accept(TransactionErrors.code(why)));
    }

    void addPartitions(Request request, Responder responder) {
        AddPartitionsToTxnRequest body = Bodies.read(request, AddPartitionsToTxnRequest::read);
        if (request.version() < BY_LEADERS_SINCE) {
            var asked = new AddPartitionsToTxnRequest.Transaction(
                    body.v3AndBelowTransactionalId(), body.v3AndBelowProducerId(),
                    body.v3AndBelowProducerEpoch(), false, body.v3AndBelowTopics());
            add(request, asked, false, answer -> responder.send(AddPartitionsToTxnResponse.DEFAULT
                    .withResultsByTopicV3AndBelow(renamed(answer, request.version()))::write));
            return;
        }
        var gather = new Gather<AddPartitionsToTxnResponse.Transaction>(request, all -> responder.send(
                AddPartitionsToTxnResponse.DEFAULT.withResultsByTransaction(List.copyOf(all))::write));
        for (AddPartitionsToTxnRequest.Transaction each : body.transactions()) {
            add(request, each, true, gather.slot()::put);
        }
        gather.allAsked();
    }

    private void add(
            Request request, AddPartitionsToTxnRequest.Transaction asked, boolean byLeader,
            Consumer<AddPartitionsToTxnResponse.Transaction> answer) {
        // Unknown topics are reported first, because a client that got a coordinator error instead would retry forever.
        AddPartitionsToTxnResponse.Transaction unknown =
                coordinators[request.loop().index()].refusalOfUnknown(asked);
        if (unknown != null) {
            answer.accept(unknown);
            return;
        }
        routing.to(request, asked.transactionalId(), (shard, partition) -> coordinators[shard.loop().index()]
                        .addPartitions(partition, asked, byLeader, Routing.backTo(request, answer,
                                why -> answer.accept(all(asked, TransactionErrors.code(why))))),
                why -> answer.accept(all(asked, TransactionErrors.code(why))));
    }

    private static AddPartitionsToTxnResponse.Transaction all(
            AddPartitionsToTxnRequest.Transaction asked, short error) {
        return new AddPartitionsToTxnResponse.Transaction(asked.transactionalId(), asked.topics().stream()
                .map(topic -> new AddPartitionsToTxnResponse.Topic(topic.name(), topic.partitions().stream()
                        .map(each -> new AddPartitionsToTxnResponse.ResultsByPartition(each, error))
                        .toList()))
                .toList());
    }

    private static List<AddPartitionsToTxnResponse.Topic> renamed(
            AddPartitionsToTxnResponse.Transaction answer, int version) {
        return answer.topicResults().stream()
                .map(topic -> topic.withResultsByPartition(topic.resultsByPartition().stream()
                        .map(each -> each.withPartitionErrorCode(fenced(each.partitionErrorCode(), version)))
                        .toList()))
                .toList();
    }

    private static short fenced(short error, int version) {
        return error == Errors.PRODUCER_FENCED && version < FENCED_SINCE ? Errors.INVALID_PRODUCER_EPOCH : error;
    }

    /// The partition that will hold a group's offsets joins the transaction.
    void addOffsets(Request request, Responder responder) {
        AddOffsetsToTxnRequest body = Bodies.read(request, AddOffsetsToTxnRequest::read);
        Consumer<Short> answer = code -> responder.send(
                AddOffsetsToTxnResponse.DEFAULT.withErrorCode(fenced(code, request.version()))::write);
        TopicImage offsets = shards.on(request.loop()).image().topic(CoordinatorTopics.OFFSETS);
        if (offsets == null) {
            // Older clients send FindCoordinator for the group, which would create the offsets topic, only after this
            // request.
            autoCreation.create(Set.of(CoordinatorTopics.OFFSETS));
            answer.accept(Errors.COORDINATOR_NOT_AVAILABLE);
            return;
        }
        int partition = CoordinatorTopics.partitionOf(body.groupId(), offsets.partitionCount());
        var asked = new AddPartitionsToTxnRequest.Transaction(
                body.transactionalId(), body.producerId(), body.producerEpoch(), false,
                List.of(AddPartitionsToTxnRequest.Topic.DEFAULT.withName(CoordinatorTopics.OFFSETS)
                        .withPartitions(List.of(partition))));
        add(request, asked, false, it -> answer.accept(
                it.topicResults().getFirst().resultsByPartition().getFirst().partitionErrorCode()));
    }

    void describe(Request request, Responder responder) {
        DescribeTransactionsRequest body = Bodies.read(request, DescribeTransactionsRequest::read);
        var gather = new Gather<DescribeTransactionsResponse.Transaction>(request, all -> responder.send(
                DescribeTransactionsResponse.DEFAULT.withTransactionStates(List.copyOf(all))::write));
        for (String id : body.transactionalIds()) {
            var slot = gather.slot();
            this.<DescribeTransactionsResponse.Transaction>callCoordinator(request, id,
                    (coordinator, _) -> coordinator.describe(id), slot::put,
                    code -> slot.put(DescribeTransactionsResponse.Transaction.DEFAULT
                            .withTransactionalId(id).withErrorCode(code)));
        }
        gather.allAsked();
    }

    void list(Request request, Responder responder) {
        ListTransactionsRequest body = Bodies.read(request, ListTransactionsRequest::read);
        var gather = new Gather<ListTransactionsResponse>(request, all -> responder.send(together(all)::write));
        for (int partition : routing.ownPartitions(request.loop())) {
            var slot = gather.slot();
            Consumer<Short> refused = code -> slot.put(ListTransactionsResponse.DEFAULT.withErrorCode(code));
            routing.to(request, partition, (shard, index) -> coordinators[shard.loop().index()]
                            .<ListTransactionsResponse>ask(index, Routing.backTo(request, slot::put,
                                    why -> refused.accept(TransactionErrors.code(why))),
                                    (coordinator, _) -> coordinator.list(body)),
                    why -> refused.accept(TransactionErrors.code(why)));
        }
        gather.allAsked();
    }

    /// Merges the partitions' results. One error fails the whole response, because a partial list would look complete.
    private static ListTransactionsResponse together(List<ListTransactionsResponse> all) {
        var found = new ArrayList<ListTransactionsResponse.Transaction>();
        for (ListTransactionsResponse each : all) {
            if (each.errorCode() != Errors.NONE) {
                return ListTransactionsResponse.DEFAULT.withErrorCode(each.errorCode());
            }
            found.addAll(each.transactionStates());
        }
        return ListTransactionsResponse.DEFAULT
                .withUnknownStateFilters(all.isEmpty() ? List.of() : all.getFirst().unknownStateFilters())
                .withTransactionStates(found);
    }
}
