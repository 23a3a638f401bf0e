package moldau.client.admin;

import java.util.Map;
import moldau.client.common.KafkaFuture;

/// The result of [Admin#describeStreamsGroups].
public class DescribeStreamsGroupsResult {
    private final Map<String, KafkaFuture<StreamsGroupDescription>> futures;

    public DescribeStreamsGroupsResult(Map<String, KafkaFuture<StreamsGroupDescription>> futures) {
        this.futures = futures;
    }

    public Map<String, KafkaFuture<StreamsGroupDescription>> describedGroups() {
        return futures;
    }

    public KafkaFuture<Map<String, StreamsGroupDescription>> all() {
        return Answers.together(futures);
    }
}
