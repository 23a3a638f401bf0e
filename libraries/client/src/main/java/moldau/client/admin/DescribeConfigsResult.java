package moldau.client.admin;

import java.util.Map;
import moldau.client.common.KafkaFuture;
import moldau.client.common.config.ConfigResource;

/// The result of [Admin#describeConfigs].
public class DescribeConfigsResult {
    private final Map<ConfigResource, KafkaFuture<Config>> futures;

    protected DescribeConfigsResult(Map<ConfigResource, KafkaFuture<Config>> futures) {
        this.futures = futures;
    }

    public Map<ConfigResource, KafkaFuture<Config>> values() {
        return futures;
    }

    public KafkaFuture<Map<ConfigResource, Config>> all() {
        return Answers.together(futures);
    }
}
