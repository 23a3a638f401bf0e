package moldau.broker.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;
import moldau.state.cluster.Problem;
import moldau.wire.Errors;

/// Whether a topic may set what it would set.
final class TopicChecks {
    private TopicChecks() {}

    /// @param after all the topic would set itself; a null value is refused
    static Problem check(ConfigLayers layers, String name, Map<String, String> before, Map<String, String> after) {
        String complaint = complaint(after);
        if (complaint.isEmpty()) {
            complaint = TieredTopicChecks.complaint(layers, name, before, TopicConfigs.effective(layers, after));
        }
        if (complaint.isEmpty() && InternalTopics.has(name)) complaint = newDurability(name, before, after);
        if (complaint.isEmpty()) complaint = newConflict(layers, before, after);
        return complaint.isEmpty() ? Problem.NONE : new Problem(Errors.INVALID_CONFIG, complaint);
    }

    private static String complaint(Map<String, String> after) {
        for (Map.Entry<String, String> set : after.entrySet()) {
            if (set.getValue() == null) {
                // Apache Kafka's integration tests match on this text.
                return "Null value not supported for topic configs: " + set.getKey();
            }
            if (!TopicSettings.TABLE.has(set.getKey())) {
                // Apache Kafka's integration tests match on this text.
                return "Unknown topic config name: " + set.getKey();
            }
        }
        for (Setting<?> setting : TopicSettings.TABLE.all()) {
            String text = after.get(setting.key());
            if (text != null && setting.read(text) instanceof Setting.Reading.Bad<?> bad) {
                return bad.complaint();
            }
        }
        return "";
    }

    /// A value that an earlier release has stored has no effect, and must not block other changes.
    private static String newDurability(String internalTopic, Map<String, String> before, Map<String, String> after) {
        String key = TopicSettings.MOLDAU_DURABILITY.key();
        String wanted = after.get(key);
        if (wanted == null || wanted.equals(before.get(key))) return "";
        if (wanted.strip().equalsIgnoreCase(InternalTopics.DURABILITY)) return "";
        return internalTopic + " is an internal topic that is always flushed, because other topics depend on it. Set "
                + key + "=replicated on those topics, or on the nodes.";
    }

    /// A change of the brokers' defaults can bring a topic's own values into conflict, and a node's file can contradict
    /// the cluster's defaults. That must block neither new topics nor other changes, such as a move's throttles.
    private static String newConflict(ConfigLayers layers, Map<String, String> before, Map<String, String> after) {
        List<String> conflicts = conflicts(TopicConfigs.effective(layers, after));
        conflicts.removeAll(conflicts(TopicConfigs.effective(layers, before)));
        return conflicts.isEmpty() ? "" : conflicts.getFirst();
    }

    /// Values that are fine each but not together.
    private static List<String> conflicts(Settings topic) {
        var conflicts = new ArrayList<String>();
        long lagMin = topic.get(TopicSettings.MIN_COMPACTION_LAG_MS);
        long lagMax = topic.get(TopicSettings.MAX_COMPACTION_LAG_MS);
        if (lagMin > lagMax) {
            conflicts.add("min.compaction.lag.ms (" + lagMin + ") must not be greater than max.compaction.lag.ms ("
                    + lagMax + ").");
        }
        TieredTopicChecks.addConflicts(topic, conflicts);
        return conflicts;
    }
}
