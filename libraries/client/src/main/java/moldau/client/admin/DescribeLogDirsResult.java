package moldau.client.admin;

import java.util.Map;
import moldau.client.common.KafkaFuture;

/// What each broker has in its directories.
public class DescribeLogDirsResult {
    private final Map<Integer, KafkaFuture<Map<String, LogDirDescription>>> futures;

    DescribeLogDirsResult(Map<Integer, KafkaFuture<Map<String, LogDirDescription>>> futures) {
        this.futures = futures;
    }

    /// By broker and path.
    public Map<Integer, KafkaFuture<Map<String, LogDirDescription>>> descriptions() {
        return futures;
    }

    public KafkaFuture<Map<Integer, Map<String, LogDirDescription>>> allDescriptions() {
        return Answers.together(futures);
    }
}
