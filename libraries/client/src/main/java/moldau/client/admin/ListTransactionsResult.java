package moldau.client.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Map;
import moldau.client.common.KafkaFuture;

/// The result of [Admin#listTransactions].
public class ListTransactionsResult {
    private final KafkaFuture<Map<Integer, KafkaFuture<Collection<TransactionListing>>>> future;

    ListTransactionsResult(KafkaFuture<Map<Integer, KafkaFuture<Collection<TransactionListing>>>> future) {
        this.future = future;
    }

    public KafkaFuture<Collection<TransactionListing>> all() {
        return allByBrokerId().thenApply(all -> {
            var listed = new ArrayList<TransactionListing>();
            all.values().forEach(listed::addAll);
            return listed;
        });
    }

    public KafkaFuture<Map<Integer, KafkaFuture<Collection<TransactionListing>>>> byBrokerId() {
        return future;
    }

    public KafkaFuture<Map<Integer, Collection<TransactionListing>>> allByBrokerId() {
        return Answers.joined(future);
    }
}
