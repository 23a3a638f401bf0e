package moldau.client.admin;

import java.util.Collection;
import moldau.client.TopicPartition;

/// The calls of [Admin] about producers and their transactions.
final class TransactionCalls {
    private final moldau.client.Admin engine;
    private final CallRunner runner;

    TransactionCalls(moldau.client.Admin engine, CallRunner runner) {
        this.engine = engine;
        this.runner = runner;
    }

    DescribeProducersResult describeProducers(
            Collection<TopicPartition> partitions, DescribeProducersOptions options) {
        if (options.brokerId().isEmpty()) {
            return new DescribeProducersResult(runner.ofLeaders(options, partitions, new DescribeProducersRequests()));
        }
        int broker = options.brokerId().getAsInt();
        return new DescribeProducersResult(runner.one(options, partitions, each ->
                TransactionViews.producers(engine.transactions().producers(each, broker))));
    }

    DescribeTransactionsResult describeTransactions(
            Collection<String> transactionalIds, DescribeTransactionsOptions options) {
        return new DescribeTransactionsResult(runner.one(options, transactionalIds, each ->
                TransactionViews.description(engine.transactions().describe(each))));
    }

    ListTransactionsResult listTransactions(ListTransactionsOptions options) {
        return new ListTransactionsResult(runner.later(options, () ->
                TransactionViews.listed(engine.transactions().list(TransactionViews.request(options)))));
    }

    AbortTransactionResult abortTransaction(AbortTransactionSpec spec, AbortTransactionOptions options) {
        return new AbortTransactionResult(runner.later(options, () -> {
            engine.transactions().abort(
                    spec.topicPartition(), spec.producerId(), spec.producerEpoch(), spec.coordinatorEpoch());
            return null;
        }));
    }

    FenceProducersResult fenceProducers(Collection<String> transactionalIds, FenceProducersOptions options) {
        return new FenceProducersResult(runner.one(options, transactionalIds, each -> {
            var next = engine.transactions().terminate(each);
            return new FenceProducersResult.Next(next.producerId(), next.producerEpoch());
        }));
    }

    TerminateTransactionResult forceTerminateTransaction(
            String transactionalId, TerminateTransactionOptions options) {
        return new TerminateTransactionResult(runner.later(options, () -> {
            engine.transactions().terminate(transactionalId);
            return null;
        }));
    }
}
