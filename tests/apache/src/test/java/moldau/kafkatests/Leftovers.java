package moldau.kafkatests;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.config.ConfigResource;

/// What a test leaves on its nodes, and has to go before they serve the next one.
final class Leftovers {
    private Leftovers() {}

    /// @return false if something stays that the next test could notice
    static boolean clear(Admin admin, List<Integer> brokers) throws Exception {
        Collection<GroupListing> groups = get(admin.listGroups().all());
        // Tests of share groups count the records of the state topic, and a group's settings outlive it.
        if (groups.stream().anyMatch(each -> each.type().equals(Optional.of(GroupType.SHARE)))) return false;
        if (hasChangedSettings(admin, brokers)) return false;
        if (!groups.isEmpty()) {
            get(admin.deleteConsumerGroups(groups.stream().map(GroupListing::groupId).toList()).all());
        }
        Set<String> topics = get(admin.listTopics().names());
        if (!topics.isEmpty()) get(admin.deleteTopics(topics).all());
        NodeProcesses.until(10_000, () -> "topics remain", () -> get(admin.listTopics().names()).isEmpty());
        // The other brokers learn of it a moment later.
        Thread.sleep(100);
        return true;
    }

    private static boolean hasChangedSettings(Admin admin, List<Integer> brokers) throws Exception {
        var all = new ArrayList<>(List.of(new ConfigResource(ConfigResource.Type.BROKER, "")));
        for (int each : brokers) all.add(new ConfigResource(ConfigResource.Type.BROKER, "" + each));
        return get(admin.describeConfigs(all).all()).values().stream().flatMap(each -> each.entries().stream())
                .anyMatch(Leftovers::isChanged);
    }

    /// New clusters have a dynamic `min.insync.replicas`.
    private static boolean isChanged(ConfigEntry setting) {
        boolean isDynamic = setting.source() == ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG
                || setting.source() == ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG;
        return isDynamic && !setting.name().equals("min.insync.replicas");
    }

    private static <T> T get(Future<T> answer) throws Exception {
        return answer.get(10, TimeUnit.SECONDS);
    }
}
