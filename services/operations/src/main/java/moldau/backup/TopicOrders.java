package moldau.backup;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.client.engine.admin.BulkConfigs;
import moldau.client.engine.admin.BulkTopics;
import moldau.client.net.Links;
import moldau.client.net.Wait;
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

    private final Links links;

    TopicOrders(Links links) {
        this.links = links;
    }

    /// @return the id of each topic
    Map<String, Uuid> create(List<Admin.NewTopic> topics, boolean validateOnly) {
        var rows = new TreeMap<String, CreateTopicsRequest.Topic>();
        topics.forEach(each -> rows.put(each.name(), BulkTopics.row(each)));
        return new BulkTopics(links).create(rows, validateOnly)
                .limitedTo(WEIGHT_MAX, name -> rows.get(name).numPartitions() + rows.get(name).configs().size())
                .retriedWhileThrottled().await().map(CreateTopicsResponse.Topic::topicId).all();
    }

    /// @param settings by topic. A null value deletes the setting.
    void alter(Map<String, Map<String, String>> settings, boolean validateOnly) {
        var changes = new TreeMap<String, List<Admin.ConfigOp>>();
        settings.forEach((topic, wanted) -> changes.put(topic, changes(wanted)));
        new BulkConfigs(links).alter(Admin.TOPIC, changes, validateOnly)
                .limitedTo(WEIGHT_MAX, topic -> changes.get(topic).size()).await().all();
    }

    static List<Admin.ConfigOp> changes(Map<String, String> settings) {
        return settings.entrySet().stream().map(it -> new Admin.ConfigOp(it.getKey(),
                it.getValue() == null ? Admin.ConfigOp.DELETE : Admin.ConfigOp.SET, it.getValue())).toList();
    }

    /// Waits for a broker that has not heard of a new topic yet.
    Map<String, List<DescribeConfigsResponse.Config>> describe(List<String> topics) {
        return Wait.on(links).upTo(links.timeoutMs()).retry(
                () -> new BulkConfigs(links).describe(Admin.TOPIC, topics, null).await().all(),
                e -> e instanceof Refused it && it.code() == Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }
}
