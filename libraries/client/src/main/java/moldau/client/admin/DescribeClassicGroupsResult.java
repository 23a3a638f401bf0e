package moldau.client.admin;

import java.util.Map;
import moldau.client.common.KafkaFuture;

/// The result of [Admin#describeClassicGroups].
public class DescribeClassicGroupsResult {
    private final Map<String, KafkaFuture<ClassicGroupDescription>> futures;

    public DescribeClassicGroupsResult(Map<String, KafkaFuture<ClassicGroupDescription>> futures) {
        this.futures = futures;
    }

    public Map<String, KafkaFuture<ClassicGroupDescription>> describedGroups() {
        return futures;
    }

    public KafkaFuture<Map<String, ClassicGroupDescription>> all() {
        return Answers.together(futures);
    }
}
