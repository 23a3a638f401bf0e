package moldau.status;

import java.util.List;
import java.util.Objects;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.wire.Errors;

/// Finds a dead-letter topic that cannot take its letters. Brokers cannot refuse such a setting, because the topic may
/// be created or changed later.
public final class DeadLetterSetup {
    private static final String TOPIC = "errors.deadletterqueue.topic.name";
    private static final String ENABLE = "errors.deadletterqueue.group.enable";

    private DeadLetterSetup() {}

    /// Returns a sentence for the user, or null if all is well or the caller may not see the settings. Blocks.
    public static String flaw(Admin admin, String group) {
        try {
            String topic = setting(admin, Admin.GROUP, group, TOPIC);
            if (topic.isEmpty()) return null;
            if (admin.topic(topic) == null) {
                return "The dead-letter topic " + topic + " does not exist. Unless the brokers are set to create it,"
                        + " failed jobs are discarded. Create it with " + ENABLE + "=true.";
            }
            return !setting(admin, Admin.TOPIC, topic, ENABLE).equalsIgnoreCase("false") ? null
                    : "Failed jobs are discarded, because the topic " + topic + " lacks " + ENABLE + "=true.";
        } catch (Refused refused) {
            return refused.code() != Errors.INVALID_TOPIC_EXCEPTION ? null
                    : "Failed jobs are discarded, because " + TOPIC + " is not a valid topic name.";
        }
    }

    private static String setting(Admin admin, byte type, String name, String key) {
        return admin.configs(type, name, List.of(key)).stream()
                .map(each -> Objects.toString(each.value(), "").strip()).findFirst().orElse("");
    }
}
