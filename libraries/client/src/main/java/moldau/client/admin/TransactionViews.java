package moldau.client.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.client.TopicPartition;
import moldau.client.common.KafkaFuture;
import moldau.client.engine.admin.AdminTransactions;
import moldau.wire.message.DescribeProducersResponse;

/// Converts between the admin API's classes for transactions and the protocol's messages.
final class TransactionViews {
    private TransactionViews() {}

    static DescribeProducersResult.PartitionProducerState producers(
            List<DescribeProducersResponse.Producer> active) {
        var found = new ArrayList<ProducerState>();
        for (var each : active) {
            long start = each.currentTxnStartOffset();
            int coordinatorEpoch = each.coordinatorEpoch();
            found.add(new ProducerState(each.producerId(), each.producerEpoch(), each.lastSequence(),
                    each.lastTimestamp(), coordinatorEpoch < 0 ? OptionalInt.empty() : OptionalInt.of(coordinatorEpoch),
                    start < 0 ? OptionalLong.empty() : OptionalLong.of(start)));
        }
        return new DescribeProducersResult.PartitionProducerState(found);
    }

    static TransactionDescription description(AdminTransactions.Described found) {
        var it = found.transaction();
        var partitions = new TreeSet<TopicPartition>();
        for (var topic : it.topics()) {
            for (int each : topic.partitions()) partitions.add(new TopicPartition(topic.topic(), each));
        }
        long startMs = it.transactionStartTimeMs();
        return new TransactionDescription(found.coordinator(), TransactionState.parse(it.transactionState()),
                it.producerId(), it.producerEpoch(), it.transactionTimeoutMs(),
                startMs < 0 ? OptionalLong.empty() : OptionalLong.of(startMs), partitions);
    }

    static AdminTransactions.Filter filter(ListTransactionsOptions options) {
        return new AdminTransactions.Filter(options.filteredStates().stream().map(TransactionState::toString).toList(),
                List.copyOf(options.filteredProducerIds()), options.filteredDuration(),
                options.filteredTransactionalIdPattern());
    }

    /// Groups the listed transactions by the broker id of their coordinator.
    static Map<Integer, KafkaFuture<Collection<TransactionListing>>> listed(List<AdminTransactions.Listed> all) {
        var byBroker = new TreeMap<Integer, Collection<TransactionListing>>();
        for (AdminTransactions.Listed each : all) {
            var it = each.transaction();
            byBroker.computeIfAbsent(each.coordinator(), _ -> new ArrayList<>()).add(new TransactionListing(
                    it.transactionalId(), it.producerId(), TransactionState.parse(it.transactionState())));
        }
        var found = new TreeMap<Integer, KafkaFuture<Collection<TransactionListing>>>();
        byBroker.forEach((broker, its) -> found.put(broker, KafkaFuture.completedFuture(its)));
        return found;
    }
}
