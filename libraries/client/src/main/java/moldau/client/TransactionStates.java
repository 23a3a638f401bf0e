package moldau.client;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import moldau.base.Endpoint;
import moldau.base.Internal;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.DescribeProducersRequest;
import moldau.wire.message.DescribeProducersResponse;
import moldau.wire.message.DescribeTransactionsRequest;
import moldau.wire.message.DescribeTransactionsResponse;
import moldau.wire.message.FindCoordinatorRequest;
import moldau.wire.message.FindCoordinatorResponse;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.message.InitProducerIdResponse;
import moldau.wire.message.ListTransactionsRequest;
import moldau.wire.message.ListTransactionsResponse;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.WriteTxnMarkersRequest;
import moldau.wire.message.WriteTxnMarkersResponse;

/// Lists, describes and aborts transactions (KIP-664). Every method blocks, as in [Admin].
public final class TransactionStates {
    /// Stands for the partition's leader in [#producers].
    public static final int LEADER = -1;
    private static final byte TRANSACTION = 1;
    /// The transaction timeout that [#terminate] sets. It applies until the id's next producer sets its own.
    private static final int NEXT_TIMEOUT_MS = 30_000;

    private final Links links;

    TransactionStates(Links links) {
        this.links = links;
    }

    /// A transactional id, and the broker that coordinates it.
    ///
    /// @hidden Programs should use [moldau.client.admin.Admin].
    @Internal
    public record Listed(int coordinator, ListTransactionsResponse.Transaction transaction) {}

    /// Lists the transactional ids of all brokers, sorted by broker and name.
    ///
    /// @param request holds the filters
    /// @hidden Programs should use [moldau.client.admin.Admin].
    @Internal
    public List<Listed> list(ListTransactionsRequest request) {
        var found = new TreeMap<Integer, TreeMap<String, Listed>>();
        for (MetadataResponse.Broker broker : links.metadata(List.of(), false).brokers()) {
            var at = new Endpoint(broker.host(), broker.port());
            var answer = untilReady(() -> (ListTransactionsResponse) links.await(links.ask(at, request)),
                    ListTransactionsResponse::errorCode);
            Refused.check(answer.errorCode(), "transactions of broker " + broker.nodeId(), null);
            for (var each : answer.transactionStates()) {
                found.computeIfAbsent(broker.nodeId(), _ -> new TreeMap<>())
                        .put(each.transactionalId(), new Listed(broker.nodeId(), each));
            }
        }
        return found.values().stream().flatMap(each -> each.values().stream()).toList();
    }

    /// The state of a transactional id, and the broker that coordinates it.
    ///
    /// @hidden Programs should use [moldau.client.admin.Admin].
    @Internal
    public record Described(int coordinator, DescribeTransactionsResponse.Transaction transaction) {
        /// Returns whether the partition is part of the open transaction.
        public boolean has(TopicPartition partition) {
            return transaction.topics().stream().anyMatch(each -> each.topic().equals(partition.topic())
                    && each.partitions().contains(partition.partition()));
        }
    }

    /// Returns what the coordinators know about these producers, by producer id. If a producer is missing from the
    /// result, its open transactions are hanging: no coordinator will end them (KIP-664).
    public Map<Long, Described> known(Collection<Long> producerIds) {
        Map<Long, Described> known = new TreeMap<>();
        if (producerIds.isEmpty()) return known;
        for (Listed each : list(ListTransactionsRequest.DEFAULT.withProducerIdFilters(List.copyOf(producerIds)))) {
            try {
                known.put(each.transaction().producerId(), describe(each.transaction().transactionalId()));
            } catch (Refused gone) {
                if (gone.code() != Errors.TRANSACTIONAL_ID_NOT_FOUND) throw gone;
            }
        }
        return known;
    }

    /// Describes a transactional id.
    ///
    /// @throws Refused with `TRANSACTIONAL_ID_NOT_FOUND` if it does not exist
    public Described describe(String transactionalId) {
        var request = DescribeTransactionsRequest.DEFAULT.withTransactionalIds(List.of(transactionalId));
        var coordinator = new FindCoordinatorResponse.Coordinator[1];
        var answer = untilReady(() -> {
            coordinator[0] = coordinator(transactionalId);
            return ((DescribeTransactionsResponse) links.await(links.ask(at(coordinator[0]), request)))
                    .transactionStates().getFirst();
        }, DescribeTransactionsResponse.Transaction::errorCode);
        Refused.check(answer.errorCode(), "transactional id " + transactionalId, null);
        return new Described(coordinator[0].nodeId(), answer);
    }

    /// Returns the producers that a partition remembers, sorted by id.
    ///
    /// @param broker the broker whose replica is described, or [#LEADER]
    /// @hidden Programs should use [moldau.client.admin.Admin].
    @Internal
    public List<DescribeProducersResponse.Producer> producers(TopicPartition partition, int broker) {
        var request = new DescribeProducersRequest(List.of(new DescribeProducersRequest.Topic(
                partition.topic(), List.of(partition.partition()))));
        var answer = untilReady(() -> ((DescribeProducersResponse) links.await(
                        links.ask(links.broker(broker == LEADER ? leader(partition) : broker), request)))
                        .topics().getFirst().partitions().getFirst(),
                // The request is not retried if the caller chose the broker, because a broker without a replica will
                // not get one by waiting.
                each -> broker == LEADER ? each.errorCode() : Errors.NONE);
        Refused.check(answer.errorCode(), partition.toString(), answer.errorMessage());
        return answer.activeProducers();
    }

    /// Writes an abort marker into one partition, without involving the coordinator. Use it only for a hanging
    /// transaction.
    public void abort(TopicPartition partition, long producerId, short epoch, int coordinatorEpoch) {
        var marker = WriteTxnMarkersRequest.Marker.DEFAULT
                .withProducerId(producerId).withProducerEpoch(epoch).withCoordinatorEpoch(coordinatorEpoch)
                .withTransactionResult(false)
                .withTopics(List.of(WriteTxnMarkersRequest.Topic.DEFAULT
                        .withName(partition.topic()).withPartitionIndexes(List.of(partition.partition()))));
        var answer = untilReady(() -> ((WriteTxnMarkersResponse) links.await(
                        links.ask(links.broker(leader(partition)), new WriteTxnMarkersRequest(List.of(marker)))))
                        .markers().getFirst().topics().getFirst().partitions().getFirst(),
                WriteTxnMarkersResponse.Partition::errorCode);
        Refused.check(answer.errorCode(), partition.toString(), null);
    }

    /// Aborts the open transaction of a transactional id, and fences its producer.
    ///
    /// @return the id's new producer id and epoch
    /// @hidden Programs should use [moldau.client.admin.Admin].
    @Internal
    public InitProducerIdResponse terminate(String transactionalId) {
        var request = InitProducerIdRequest.DEFAULT.withTransactionalId(transactionalId)
                .withTransactionTimeoutMs(NEXT_TIMEOUT_MS);
        var answer = untilReady(() -> (InitProducerIdResponse) links.await(
                links.ask(at(coordinator(transactionalId)), request)), InitProducerIdResponse::errorCode);
        Refused.check(answer.errorCode(), "transactional id " + transactionalId, null);
        return answer;
    }

    /// Repeats the request while its response has a retriable error, until the timeout.
    private <A> A untilReady(Supplier<A> question, ToIntFunction<A> error) {
        long deadlineMs = links.nowMs() + links.timeoutMs();
        while (true) {
            A answer = question.get();
            boolean again = Errors.retriable((short) error.applyAsInt(answer)) && links.nowMs() < deadlineMs;
            if (!again || !links.pause()) return answer;
        }
    }

    private int leader(TopicPartition partition) {
        MetadataResponse.Topic topic = links.metadata(List.of(partition.topic()), false).topics().getFirst();
        Refused.check(topic.errorCode(), "topic " + partition.topic(), null);
        for (var each : topic.partitions()) {
            if (each.partitionIndex() != partition.partition()) continue;
            Refused.check(each.leaderId() < 0 ? Errors.LEADER_NOT_AVAILABLE : Errors.NONE, partition.toString(), null);
            return each.leaderId();
        }
        throw new Refused(Errors.UNKNOWN_TOPIC_OR_PARTITION, partition.toString(), null);
    }

    private FindCoordinatorResponse.Coordinator coordinator(String transactionalId) {
        var request = FindCoordinatorRequest.DEFAULT.withKeyType(TRANSACTION)
                .withCoordinatorKeys(List.of(transactionalId));
        var it = untilReady(() -> links.askAny(request, FindCoordinatorResponse.class).coordinators().getFirst(),
                FindCoordinatorResponse.Coordinator::errorCode);
        Refused.check(it.errorCode(), "transactional id " + transactionalId, it.errorMessage());
        return it;
    }

    private static Endpoint at(FindCoordinatorResponse.Coordinator coordinator) {
        return new Endpoint(coordinator.host(), coordinator.port());
    }
}
