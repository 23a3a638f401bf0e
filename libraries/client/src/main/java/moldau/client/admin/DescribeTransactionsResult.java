package moldau.client.admin;

import java.util.Map;
import moldau.client.common.KafkaFuture;

/// The result of [Admin#describeTransactions].
public class DescribeTransactionsResult {
    private final Map<String, KafkaFuture<TransactionDescription>> futures;

    DescribeTransactionsResult(Map<String, KafkaFuture<TransactionDescription>> futures) {
        this.futures = futures;
    }

    public KafkaFuture<TransactionDescription> description(String transactionalId) {
        return Answers.asked(futures, transactionalId);
    }

    public KafkaFuture<Map<String, TransactionDescription>> all() {
        return Answers.together(futures);
    }
}
