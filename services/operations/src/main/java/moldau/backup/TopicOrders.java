package moldau.backup;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.client.Refused;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.client.engine.admin.TopicSpec;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.DescribeConfigsResponse;

/// Creates, changes and describes all topics of a restore at once. Each method throws for the first topic that is
/// refused, and others may have been changed by then.
final class TopicOrders {
    /// A controller writes at most 10,000 records for a request, and two for each of Moldau's own settings.
    private static final int WEIGHT_MAX = 4_000;

    private final ClusterAdmin admin;

    TopicOrders(ClusterAdmin admin) {
        this.admin = admin;
    }

    /// @return the id of each topic
    Map<String, Uuid> create(List<TopicSpec> topics, boolean validateOnly) {
        var rows = new TreeMap<String, CreateTopicsRequest.Topic>();
        topics.forEach(each -> rows.put(each.name(), each.row()));
        return admin.topics().create(rows, validateOnly)
                .limitedTo(WEIGHT_MAX, name -> rows.get(name).numPartitions() + rows.get(name).configs().size())
                .retriedWhileThrottled().await().map(CreateTopicsResponse.Topic::topicId).all();
    }

    /// @param settings by topic. A null value deletes the setting.
    void alter(Map<String, Map<String, String>> settings, boolean validateOnly) {
        var changes = new TreeMap<String, List<ConfigOp>>();
        settings.forEach((topic, wanted) -> changes.put(topic, changes(wanted)));
        admin.configs().alter(AdminConfigs.TOPIC, changes, validateOnly)
                .limitedTo(WEIGHT_MAX, topic -> changes.get(topic).size()).await().all();
    }

    static List<ConfigOp> changes(Map<String, String> settings) {
        return settings.entrySet().stream().map(it -> new ConfigOp(it.getKey(),
                it.getValue() == null ? ConfigOp.DELETE : ConfigOp.SET, it.getValue())).toList();
    }

    /// Waits for a broker that has not heard of a new topic yet.
    Map<String, List<DescribeConfigsResponse.Config>> describe(List<String> topics) {
        return admin.waiting().upTo(admin.timeoutMs()).retry(
                () -> admin.configs().describe(AdminConfigs.TOPIC, topics, null).await().all(),
                e -> e instanceof Refused it && it.code() == Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }
}
