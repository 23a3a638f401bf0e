package moldau.client.admin;

import java.util.Collection;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminTransactions;
import moldau.client.engine.admin.ClusterAdmin;

/// The calls of [Admin] about producers and their transactions.
final class TransactionCalls {
    private final AdminTransactions bulk;
    private final CallRunner runner;

    TransactionCalls(ClusterAdmin engine, CallRunner runner) {
        this.bulk = engine.transactions();
        this.runner = runner;
    }

    DescribeProducersResult describeProducers(
            Collection<TopicPartition> partitions, DescribeProducersOptions options) {
        int broker = options.brokerId().orElse(AdminTransactions.LEADER);
        return new DescribeProducersResult(runner.bulk(options,
                bulk.producers(partitions, broker).map((_, found) -> TransactionViews.producers(found))));
    }

    DescribeTransactionsResult describeTransactions(
            Collection<String> transactionalIds, DescribeTransactionsOptions options) {
        return new DescribeTransactionsResult(runner.bulk(options,
                bulk.describe(transactionalIds).map((_, found) -> TransactionViews.description(found))));
    }

    ListTransactionsResult listTransactions(ListTransactionsOptions options) {
        return new ListTransactionsResult(runner.later(options, () ->
                TransactionViews.listed(bulk.list(TransactionViews.filter(options)))));
    }

    AbortTransactionResult abortTransaction(AbortTransactionSpec spec, AbortTransactionOptions options) {
        return new AbortTransactionResult(runner.later(options, () -> {
            bulk.abort(
                    spec.topicPartition(), spec.producerId(), spec.producerEpoch(), spec.coordinatorEpoch());
            return null;
        }));
    }

    FenceProducersResult fenceProducers(Collection<String> transactionalIds, FenceProducersOptions options) {
        return new FenceProducersResult(runner.bulk(options, bulk.fence(transactionalIds)
                .map((_, next) -> new FenceProducersResult.Next(next.producerId(), next.producerEpoch()))));
    }

    TerminateTransactionResult forceTerminateTransaction(
            String transactionalId, TerminateTransactionOptions options) {
        return new TerminateTransactionResult(runner.later(options, () -> {
            bulk.fence(transactionalId);
            return null;
        }));
    }
}
