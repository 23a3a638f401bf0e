package moldau.status;

import java.util.List;
import java.util.Objects;
import java.util.function.IntSupplier;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.wire.Errors;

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

        /// @throws Refused if the caller may not describe the topic or its settings
        public static TopicState of(Admin admin, String topic) {
            if (admin.topic(topic) == null) return MISSING;
            return setting(admin, Admin.TOPIC, topic, ENABLE).equalsIgnoreCase("false") ? NOT_ENABLED : ENABLED;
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
    public static String flaw(Admin admin, String group) {
        try {
            String topic = setting(admin, Admin.GROUP, group, TOPIC);
            if (topic.isEmpty()) return null;
            // The prefix is read from the group's coordinator, because any other broker may be down while the group can
            // still be described.
            String ofName = flawOfName(admin, topic, () -> admin.groups().coordinator(group).nodeId());
            return ofName != null ? ofName : TopicState.of(admin, topic).flaw(topic);
        } catch (Refused refused) {
            return refused.code() != Errors.INVALID_TOPIC_EXCEPTION ? null
                    : "Failed jobs are discarded, because " + TOPIC + " is not a valid topic name.";
        }
    }

    /// Returns a warning if the topic's name lacks the prefix that brokers require of dead-letter topics, or else null.
    /// Blocks.
    public static String flawOfName(Admin admin, String topic) {
        return topic.isBlank() ? null : flawOfName(admin, topic.strip(), () -> admin.describeCluster().brokers()
                .stream().findFirst().orElseThrow(() -> new Unreachable("no broker is running")).brokerId());
    }

    private static String flawOfName(Admin admin, String topic, IntSupplier broker) {
        try {
            String prefix = setting(admin, Admin.BROKER, Integer.toString(broker.getAsInt()), PREFIX);
            return topic.startsWith(prefix) ? null : "Failed jobs are discarded, because the dead-letter topic " + topic
                    + " does not begin with '" + prefix + "'. Choose another name, or set the brokers' " + PREFIX + ".";
        } catch (Refused | Unreachable e) {
            if (e instanceof Unreachable silent && silent.isInterruption()) throw e;
            return topic.startsWith(DEFAULT_PREFIX) ? null : "Failed jobs are discarded unless the dead-letter topic "
                    + topic + " begins with the brokers' " + PREFIX + ", which is '" + DEFAULT_PREFIX + "' by default.";
        }
    }

    private static String setting(Admin admin, byte type, String name, String key) {
        return admin.configs(type, name, List.of(key)).stream()
                .map(each -> Objects.toString(each.value(), "").strip()).findFirst().orElse("");
    }
}
