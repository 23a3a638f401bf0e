package moldau.status;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.UnaryOperator;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;
import moldau.wire.message.DescribeConfigsResponse;

/// Checks whether brokers can write to a share group's dead-letter topic. Brokers cannot validate this when the group
/// is configured, because the topic may be created or altered later, and the required name prefix may change too.
public final class DeadLetterSetup {
    public static final String TOPIC = "errors.deadletterqueue.topic.name";
    public static final String ENABLE = "errors.deadletterqueue.group.enable";
    private static final String PREFIX = "errors.deadletterqueue.topic.name.prefix";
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
                case NOT_ENABLED -> "Failed jobs are discarded, because the topic " + topic + " lacks " + ENABLE
                        + "=true.";
                case MISSING -> "The dead-letter topic " + topic + " does not exist. Unless the brokers are set to"
                        + " create it, failed jobs are discarded. Create it with " + ENABLE + "=true.";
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
            String ofName = nameCheck(admin, () -> admin.groups().coordinator(group).id()).apply(topic);
            return ofName != null ? ofName : TopicState.of(admin, List.of(topic)).apply(topic).flaw(topic);
        } catch (Refused refused) {
            return refused.code() != Errors.INVALID_TOPIC_EXCEPTION ? null
                    : "Failed jobs are discarded, because " + TOPIC + " is not a valid topic name.";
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
                    : "Failed jobs are discarded, because the dead-letter topic " + topic + " does not begin with '"
                            + prefix + "'. Choose another name, or set the brokers' " + PREFIX + ".";
        } catch (Refused | Unreachable e) {
            if (e instanceof Unreachable silent && silent.isInterruption()) throw e;
            return topic -> topic.startsWith(DEFAULT_PREFIX) ? null
                    : "Failed jobs are discarded unless the dead-letter topic " + topic + " begins with the brokers' "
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
