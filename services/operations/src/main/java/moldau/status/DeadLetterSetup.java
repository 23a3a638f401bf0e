package moldau.status;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.UnaryOperator;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;
import moldau.wire.message.DescribeConfigsResponse;

/// Checks whether brokers can write to a share group's dead-letter topic. Brokers cannot validate this when the group
/// is configured, because the topic may be created or altered later, and the required name prefix may change too.
public final class DeadLetterSetup {
    public static final String TOPIC = "errors.deadletterqueue.topic.name";
    public static final String ENABLE = "errors.deadletterqueue.group.enable";
    private static final String PREFIX = "errors.deadletterqueue.topic.name.prefix";
    private static final String CREATES = "errors.deadletterqueue.auto.create.topics.enable";
    private static final String DEFAULT_PREFIX = "dlq.";

    /// Whether a topic takes dead letters.
    public enum TopicState {
        ENABLED, NOT_ENABLED, MISSING;

        /// Looks up topics. The function throws [Refused] if the caller may not describe a topic or its settings.
        public static Function<String, TopicState> of(ClusterAdmin admin, Collection<String> topics) {
            var found = admin.topics().metadata(topics).await();
            var configs = admin.configs().describe(AdminConfigs.TOPIC, found.all().values().stream()
                    .filter(each -> each.errorCode() == Errors.NONE).map(each -> each.name()).toList(),
                    List.of(ENABLE)).await();
            return topic -> {
                short error = found.get(topic).errorCode();
                if (error == Errors.UNKNOWN_TOPIC_OR_PARTITION) return MISSING;
                Refused.check(error, "topic " + topic, null);
                return value(configs.get(topic)).equalsIgnoreCase("false") ? NOT_ENABLED : ENABLED;
            };
        }

        /// Returns a warning about a dead-letter topic in this state, or null.
        public String flaw(String topic) {
            return switch (this) {
                case ENABLED -> null;
                case NOT_ENABLED -> "Failed jobs cannot become dead letters, because the topic " + topic + " lacks "
                        + ENABLE + "=true.";
                case MISSING -> "The dead-letter topic " + topic + " does not exist, and the brokers are set not to"
                        + " create it. Create it with " + ENABLE + "=true.";
            };
        }
    }

    private DeadLetterSetup() {}

    /// Returns a warning about the group's dead-letter topic, or null if there is no problem or the caller may not
    /// describe the configs. Blocks.
    public static String flaw(ClusterAdmin admin, String group) {
        try {
            String topic = setting(admin, AdminConfigs.GROUP, group, TOPIC);
            if (topic.isEmpty()) return null;
            // The prefix is read from the group's coordinator, because any other broker may be down while the group can
            // still be described.
            IntSupplier broker = () -> admin.groups().coordinator(group).id();
            if (nameCheck(admin, broker).apply(topic) instanceof String flaw) return flaw;
            TopicState state = TopicState.of(admin, List.of(topic)).apply(topic);
            boolean isCreated = state == TopicState.MISSING && !"false".equalsIgnoreCase(
                    setting(admin, AdminConfigs.BROKER, Integer.toString(broker.getAsInt()), CREATES));
            return isCreated ? null : state.flaw(topic);
        } catch (Refused refused) {
            return refused.code() != Errors.INVALID_TOPIC_EXCEPTION ? null
                    : "Failed jobs cannot become dead letters, because " + TOPIC + " is not a valid topic name.";
        }
    }

    /// The group's dead-letter topic; empty if it has none, or the caller may not describe its settings. Blocks.
    public static String topicOf(ClusterAdmin admin, String group) {
        try {
            return setting(admin, AdminConfigs.GROUP, group, TOPIC);
        } catch (Refused _) {
            return "";
        }
    }

    /// How many records a dead-letter topic holds, from all groups that write to it; -1 if that is not known. Blocks.
    public static long count(ClusterAdmin admin, String topic) {
        try {
            List<TopicPartition> all = admin.topics().partitions(topic);
            Map<TopicPartition, Long> starts = LeaderOffsets.of(admin, all, AdminOffsets.EARLIEST);
            Map<TopicPartition, Long> ends = LeaderOffsets.of(admin, starts.keySet(), AdminOffsets.LATEST);
            return ends.size() < all.size() ? -1
                    : all.stream().mapToLong(each -> ends.get(each) - starts.get(each)).sum();
        } catch (Refused refused) {
            // The topic is created with the first dead letter.
            return refused.code() == Errors.UNKNOWN_TOPIC_OR_PARTITION ? 0 : -1;
        }
    }

    /// Returns a warning if the topic's name lacks the prefix that brokers require of dead-letter topics, or else null.
    /// Blocks.
    public static String flawOfName(ClusterAdmin admin, String topic) {
        return topic.isBlank() ? null : nameCheck(admin).apply(topic.strip());
    }

    /// Reads the brokers' prefix once, and returns [#flawOfName] for any number of topics. Blocks.
    public static UnaryOperator<String> nameCheck(ClusterAdmin admin) {
        return nameCheck(admin, () -> admin.nodes().describe().brokers().stream().findFirst()
                .orElseThrow(() -> new Unreachable("no broker is running")).brokerId());
    }

    private static UnaryOperator<String> nameCheck(ClusterAdmin admin, IntSupplier broker) {
        try {
            String prefix = setting(admin, AdminConfigs.BROKER, Integer.toString(broker.getAsInt()), PREFIX);
            return topic -> topic.startsWith(prefix) ? null
                    : "Failed jobs cannot become dead letters, because the topic " + topic + " does not begin with '"
                            + prefix + "'. Choose another name, or set the brokers' " + PREFIX + ".";
        } catch (Refused | Unreachable e) {
            if (e instanceof Unreachable silent && silent.isInterruption()) throw e;
            return topic -> topic.startsWith(DEFAULT_PREFIX) ? null
                    : "Failed jobs cannot become dead letters unless the topic " + topic + " begins with the brokers' "
                            + PREFIX + ", which is '" + DEFAULT_PREFIX + "' by default.";
        }
    }

    private static String setting(ClusterAdmin admin, byte type, String name, String key) {
        return value(admin.configs().of(type, name, List.of(key)));
    }

    private static String value(List<DescribeConfigsResponse.Config> onlyOne) {
        return onlyOne.stream().map(each -> Objects.toString(each.value(), "").strip()).findFirst().orElse("");
    }
}
