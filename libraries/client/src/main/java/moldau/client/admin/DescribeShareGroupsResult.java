package moldau.client.admin;

import java.util.Map;
import moldau.client.common.KafkaFuture;

/// The result of [Admin#describeShareGroups].
public class DescribeShareGroupsResult {
    private final Map<String, KafkaFuture<ShareGroupDescription>> futures;

    public DescribeShareGroupsResult(Map<String, KafkaFuture<ShareGroupDescription>> futures) {
        this.futures = futures;
    }

    public Map<String, KafkaFuture<ShareGroupDescription>> describedGroups() {
        return futures;
    }

    public KafkaFuture<Map<String, ShareGroupDescription>> all() {
        return Answers.together(futures);
    }
}
