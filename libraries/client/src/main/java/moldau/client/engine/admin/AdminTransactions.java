package moldau.client.engine.admin;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.DescribeProducersRequest;
import moldau.wire.message.DescribeProducersResponse;
import moldau.wire.message.DescribeTransactionsRequest;
import moldau.wire.message.DescribeTransactionsResponse;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.message.InitProducerIdResponse;
import moldau.wire.message.ListTransactionsRequest;
import moldau.wire.message.ListTransactionsResponse;
import moldau.wire.message.WriteTxnMarkersRequest;
import moldau.wire.message.WriteTxnMarkersResponse;

/// Lists, describes and aborts transactions, and fences their producers (KIP-664).
public final class AdminTransactions {
    /// Stands for each partition's leader in [#producers].
    public static final int LEADER = -1;

    /// The transaction timeout that [#fence] sets. It applies until the id's next producer sets its own.
    private static final int NEXT_TIMEOUT_MS = 30_000;

    private final Links links;

    /// Which transactional ids a listing includes. An empty list includes all.
    ///
    /// @param longerMs only those whose transaction began longer ago than this; -1 for all
    /// @param pattern a regular expression for the ids; null for all
    public record Filter(List<String> states, List<Long> producerIds, long longerMs, String pattern) {}

    /// A transactional id, and the broker that coordinates it.
    public record Listed(int coordinator, ListTransactionsResponse.Transaction transaction) {}

    /// The state of a transactional id, and the broker that coordinates it.
    public record Described(int coordinator, DescribeTransactionsResponse.Transaction transaction) {
        /// Returns whether the partition is part of the open transaction.
        public boolean has(TopicPartition partition) {
            return transaction.topics().stream().anyMatch(each -> each.topic().equals(partition.topic())
                    && each.partitions().contains(partition.partition()));
        }
    }

    AdminTransactions(Links links) {
        this.links = links;
    }

    /// Lists the transactional ids of all brokers, sorted by broker and name.
    public List<Listed> list(Filter filter) {
        var request = ListTransactionsRequest.DEFAULT.withStateFilters(filter.states)
                .withProducerIdFilters(filter.producerIds).withDurationFilter(filter.longerMs)
                .withTransactionalIdPattern(filter.pattern);
        List<Integer> brokers = new AdminNodes(links).brokerIds();
        return AdminRequest.of(links, request, ListTransactionsResponse.class).toEach(brokers).map((broker, answer) -> {
            NotReady.check(answer.errorCode(), "transactions of broker " + broker, null);
            return answer.transactionStates().stream()
                    .sorted(Comparator.comparing(ListTransactionsResponse.Transaction::transactionalId))
                    .map(each -> new Listed(broker, each)).toList();
        }).await().all().values().stream().flatMap(List::stream).toList();
    }

    /// Returns what the coordinators know about these producers, by producer id. If a producer is missing from the
    /// result, its open transactions are hanging: no coordinator will end them.
    public Map<Long, Described> known(Collection<Long> producerIds) {
        Map<Long, Described> known = new TreeMap<>();
        if (producerIds.isEmpty()) return known;
        var listed = new TreeMap<String, Long>();
        for (Listed each : list(new Filter(List.of(), List.copyOf(producerIds), -1, null))) {
            listed.put(each.transaction().transactionalId(), each.transaction().producerId());
        }
        describe(listed.keySet()).await().allExcept(Errors.TRANSACTIONAL_ID_NOT_FOUND)
                .forEach((id, described) -> known.put(listed.get(id), described));
        return known;
    }

    /// @throws Refused with `TRANSACTIONAL_ID_NOT_FOUND` if it does not exist
    public Described describe(String transactionalId) {
        return describe(List.of(transactionalId)).await().get(transactionalId);
    }

    public BulkCall<String, Described> describe(Collection<String> transactionalIds) {
        return call(transactionalIds, to -> {
            var request = DescribeTransactionsRequest.DEFAULT.withTransactionalIds(to.keys());
            var rows = to.ask(request, DescribeTransactionsResponse.class).thenApply(it -> it.transactionStates());
            return to.byKey(rows, DescribeTransactionsResponse.Transaction::transactionalId);
        }).map((id, it) -> {
            NotReady.check(it.value().errorCode(), "transactional id " + id, null);
            return new Described(it.coordinator().id(), it.value());
        });
    }

    public InitProducerIdResponse fence(String transactionalId) {
        return fence(List.of(transactionalId)).await().get(transactionalId);
    }

    /// Aborts the open transactions of these ids, and returns their new producer ids and epochs.
    public BulkCall<String, InitProducerIdResponse> fence(Collection<String> transactionalIds) {
        var request = InitProducerIdRequest.DEFAULT.withTransactionTimeoutMs(NEXT_TIMEOUT_MS);
        return call(transactionalIds, to ->
                to.forEachKey(id -> to.ask(request.withTransactionalId(id), InitProducerIdResponse.class)))
                .map((id, answer) -> {
                    NotReady.check(answer.errorCode(), "transactional id " + id, null);
                    return answer;
                });
    }

    /// Returns the producers that each partition remembers.
    ///
    /// @param broker the broker whose replicas are described, or [#LEADER]
    public BulkCall<TopicPartition, List<DescribeProducersResponse.Producer>> producers(
            Collection<TopicPartition> partitions, int broker) {
        if (broker == LEADER) {
            return LeaderRound.call(links, partitions, this::producersRequest).map((partition, row) -> {
                NotReady.check(row.errorCode(), partition.toString(), row.errorMessage());
                return row.activeProducers();
            });
        }
        return BulkCall.of(links, partitions, some -> BulkCall.byKey(some, producersRequest(some).sendTo(broker)))
                .map((partition, row) -> {
                    // No error is retried, because a broker without a replica will not get one by waiting.
                    Refused.check(row.errorCode(), partition.toString(), row.errorMessage());
                    return row.activeProducers();
                });
    }

    private AdminRequest<Map<TopicPartition, DescribeProducersResponse.Partition>> producersRequest(
            List<TopicPartition> partitions) {
        var request = new DescribeProducersRequest(
                TopicRows.of(partitions, TopicPartition::partition, DescribeProducersRequest.Topic::new));
        return AdminRequest.of(links, request, DescribeProducersResponse.class).map(answer -> TopicRows.byPartition(
                answer.topics(), it -> it.name(), it -> it.partitions(), it -> it.partitionIndex()));
    }

    public List<DescribeProducersResponse.Producer> producersOfLed(TopicPartition partition, int broker) {
        return producersOfLed(List.of(partition), broker).get(partition);
    }

    /// Runs [#producers] for a tool, and blocks. A partition without a leader fails at once, and is not waited for.
    public KeyedResults<TopicPartition, List<DescribeProducersResponse.Producer>> producersOfLed(
            Collection<TopicPartition> partitions, int broker) {
        return awaitLed(producers(partitions, broker));
    }

    /// Writes an abort marker into one partition, without involving the coordinator. Use it only for a hanging
    /// transaction.
    public void abort(TopicPartition partition, long producerId, short epoch, int coordinatorEpoch) {
        var marker = WriteTxnMarkersRequest.Marker.DEFAULT
                .withProducerId(producerId).withProducerEpoch(epoch).withCoordinatorEpoch(coordinatorEpoch)
                .withTransactionResult(false)
                .withTopics(List.of(WriteTxnMarkersRequest.Topic.DEFAULT
                        .withName(partition.topic()).withPartitionIndexes(List.of(partition.partition()))));
        var request = AdminRequest.of(links, new WriteTxnMarkersRequest(List.of(marker)), WriteTxnMarkersResponse.class)
                .map(answer -> TopicRows.byPartition(answer.markers().getFirst().topics(), it -> it.name(),
                        it -> it.partitions(), it -> it.partitionIndex()));
        awaitLed(LeaderRound.call(links, List.of(partition), _ -> request)
                .checkedBy((_, row) -> NotReady.check(row.errorCode(), partition.toString(), null))).get(partition);
    }

    private static <V> KeyedResults<TopicPartition, V> awaitLed(BulkCall<TopicPartition, V> call) {
        return call.mapFailures((_, why) -> why instanceof NotReady it && it.why() instanceof Refused refused
                && refused.code() == Errors.LEADER_NOT_AVAILABLE ? refused : why).await();
    }

    private <V> BulkCall<String, V> call(
            Collection<String> ids, Function<CoordinatorRound.Addressee, Map<String, CompletableFuture<V>>> requests) {
        return BulkCall.of(links, ids, new CoordinatorRound<>(links, CoordinatorRound.TRANSACTION, requests));
    }
}
