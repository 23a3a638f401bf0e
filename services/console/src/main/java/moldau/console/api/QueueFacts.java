package moldau.console.api;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminShareOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.status.DeadLetterSetup;
import tools.jackson.core.JsonGenerator;

/// What the page of a share group shows beyond that of a consumer group: its deliveries and its dead letters. A figure
/// is -1 where it is not known.
///
/// @param deadLetterTopic empty if the group has none, and null if the caller may not read the group's settings
/// @param deadLetters the records that the dead-letter topic holds, from all groups that write to it
/// @param flaw why failed jobs cannot become dead letters; null if they can
record QueueFacts(Map<TopicPartition, AdminShareOffsets.Standing> partitions, long deliveryLimit, long lockMs,
        String deadLetterTopic, long deadLetters, String flaw) {
    private static final String LIMIT = "share.delivery.count.limit";
    private static final String LOCK = "share.record.lock.duration.ms";
    private static final String TOPIC = "errors.deadletterqueue.topic.name";
    private static final long UNKNOWN = -1;

    /// Requests the group's settings and offsets from the cluster. Blocks.
    static QueueFacts of(ClusterAdmin admin, String group) {
        var settings = new HashMap<String, String>();
        for (var each : admin.configs().ofEach(AdminConfigs.GROUP, List.of(group), List.of(LIMIT, LOCK, TOPIC))
                .getOrDefault(group, List.of())) {
            settings.put(each.name(), each.value() == null ? "" : each.value().strip());
        }
        String topic = settings.get(TOPIC);
        return new QueueFacts(admin.shareOffsets().offsets(group, null), number(settings.get(LIMIT)),
                number(settings.get(LOCK)), topic,
                topic == null || topic.isEmpty() ? UNKNOWN : DeadLetterSetup.count(admin, topic),
                DeadLetterSetup.flaw(admin, group));
    }

    private static long number(String text) {
        return text != null && text.matches("\\d{1,18}") ? Long.parseLong(text) : UNKNOWN;
    }

    void write(JsonGenerator json, long notDue) {
        var begun = partitions.values().stream().filter(each -> each.start() >= 0).toList();
        json.writeObjectPropertyStart("queue");
        json.writeNumberProperty("unfinished", begun.stream().anyMatch(each -> each.lag() < 0) ? UNKNOWN
                : begun.stream().mapToLong(AdminShareOffsets.Standing::lag).sum());
        json.writeNumberProperty("redeliveries",
                begun.stream().mapToLong(AdminShareOffsets.Standing::redeliveries).sum());
        json.writeNumberProperty("deliveryLimit", deliveryLimit);
        json.writeNumberProperty("lockMs", lockMs);
        json.writeStringProperty("deadLetterTopic", deadLetterTopic);
        json.writeNumberProperty("deadLetters", deadLetters);
        json.writeNumberProperty("notDue", notDue);
        json.writeStringProperty("flaw", flaw);
        json.writeEndObject();
    }
}
