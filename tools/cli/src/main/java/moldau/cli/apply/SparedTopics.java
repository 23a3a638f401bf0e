package moldau.cli.apply;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.broker.config.BrokerSettings;
import moldau.cli.stream.InternalTopics;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.wire.inventory.CarriedSettings;

/// Finds the topics that programs create for their own state. Nobody lists these in a file, so `--prune` keeps them.
/// They are recognized by their names, because the group of a stopped program may have expired.
final class SparedTopics {
    private static final Pattern OF_OTHER_TOOLS = Pattern.compile("(__|_confluent|_redpanda).*");
    /// Connect's three topics have names that differ only in this word.
    private static final Pattern OF_CONNECT = Pattern.compile("(?i)(.*)(config|offset|status)(?:e?s)?(.*)");
    private static final int CONNECT_TOPICS = 3;

    private SparedTopics() {}

    static Set<String> among(Set<String> topics, Admin admin) {
        var spared = new HashSet<>(ofConnect(topics));
        spared.addAll(ofWarnings(admin));
        for (String each : topics) {
            if (InternalTopics.isInternal(each) || OF_OTHER_TOOLS.matcher(each).matches()) spared.add(each);
        }
        return spared;
    }

    private static List<String> ofConnect(Set<String> topics) {
        Map<String, Set<String>> alike = new HashMap<>();
        for (String each : topics) {
            Matcher name = OF_CONNECT.matcher(each);
            if (!name.matches()) continue;
            alike.computeIfAbsent(name.group(1) + "*" + name.group(3), _ -> new HashSet<>()).add(each);
        }
        return alike.values().stream().filter(each -> each.size() >= CONNECT_TOPICS).flatMap(Set::stream).toList();
    }

    private static List<String> ofWarnings(Admin admin) {
        List<String> key = List.of(BrokerSettings.MOLDAU_WARNINGS_TOPIC.key());
        try {
            return admin.describeCluster().brokers().stream()
                    .map(each -> admin.configs(Admin.BROKER, Integer.toString(each.brokerId()), key))
                    .flatMap(each -> CarriedSettings.values(each).values().stream()).toList();
        } catch (Refused _) {
            // A user who manages topics may lack the permission to describe broker configs.
            return List.of();
        }
    }
}
