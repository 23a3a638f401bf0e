package moldau.client.engine.consumer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import moldau.client.TopicPartition;
import moldau.client.engine.ConsumerInbox;
import moldau.client.net.Leaders;
import moldau.client.net.Links;

/// Looks for partitions that are added to topics while they are read without a group. One thread, the
/// consumer's.
public final class AddedPartitions {
    private final Links links;
    private final Leaders leaders;
    private final ConsumerInbox inbox;
    private final long everyMs;
    private final Consumer<List<TopicPartition>> found;
    /// How many partitions were seen, by topic.
    private final Map<String, Integer> seen = new TreeMap<>();
    private boolean isRefreshing;
    private long lastRefreshMs;

    /// @param inbox passes metadata responses to the consumer's thread
    /// @param found is called with the new partitions
    public AddedPartitions(Links links, Leaders leaders, ConsumerInbox inbox, long everyMs,
            Consumer<List<TopicPartition>> found) {
        this.links = links;
        this.leaders = leaders;
        this.inbox = inbox;
        this.everyMs = everyMs;
        this.found = found;
    }

    public void watch(String topic, int known) {
        if (seen.isEmpty()) lastRefreshMs = links.nowMs();
        seen.put(topic, known);
    }

    public void forget() {
        seen.clear();
    }

    /// Requests the topics' metadata if the refresh interval has passed.
    public void look() {
        if (seen.isEmpty() || isRefreshing || links.nowMs() - lastRefreshMs < everyMs) return;
        isRefreshing = true;
        leaders.look(List.copyOf(seen.keySet())).whenComplete((_, _) -> inbox.addForPoll(this::compare));
    }

    private void compare() {
        isRefreshing = false;
        lastRefreshMs = links.nowMs();
        var added = new ArrayList<TopicPartition>();
        for (var each : seen.entrySet()) {
            Leaders.Topic topic = leaders.topic(each.getKey());
            int count = topic == null ? 0 : topic.partitions();
            for (int i = each.getValue(); i < count; i++) added.add(new TopicPartition(each.getKey(), i));
            each.setValue(Math.max(each.getValue(), count));
        }
        if (!added.isEmpty()) found.accept(added);
    }
}
