package moldau.cli.apply;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.wire.inventory.CarriedSettings;
import moldau.wire.message.DescribeConfigsResponse;

/// The values in effect for a topic or group, now and once its own settings are removed.
final class EffectiveSettings {
    private static final List<Map.Entry<String, TimeUnit>> NODE_RETENTIONS = List.of(
            Map.entry("log.retention.ms", TimeUnit.MILLISECONDS), Map.entry("log.retention.minutes", TimeUnit.MINUTES),
            Map.entry("log.retention.hours", TimeUnit.HOURS));

    private final Admin admin;
    private final SettingsOwner owner;
    private final Map<String, DescribeConfigsResponse.Config> described = new HashMap<>();

    EffectiveSettings(Admin admin, SettingsOwner owner, String name) {
        this.admin = admin;
        this.owner = owner;
        admin.configs(owner.resourceType, name, null).forEach(each -> described.put(each.name(), each));
    }

    Set<String> names() {
        return described.keySet();
    }

    String now(String key) {
        var config = described.get(key);
        return config == null || config.value() == null ? owner.builtIn(key) : config.value();
    }

    /// Returns the value that applies once the topic's or group's override is deleted, or null if that is unknown.
    String afterReset(String key) {
        if (key.equals("retention.ms")) return retentionOfBrokers();
        var config = described.get(key);
        if (config == null) return owner.builtIn(key);
        return config.synonyms().stream().filter(each -> each.source() != config.configSource())
                .map(DescribeConfigsResponse.Synonym::value).filter(Objects::nonNull).findFirst()
                .orElseGet(() -> owner.builtIn(key));
    }

    /// Returns the shortest default retention among the brokers, or null if it cannot be read. A topic's config
    /// synonyms omit `log.retention.hours` and `log.retention.minutes`, so the brokers' configs are described.
    private String retentionOfBrokers() {
        try {
            return admin.describeCluster().brokers().stream().map(each -> retentionMs(each.brokerId()))
                    .min(Comparator.comparingLong(DataLoss::limit)).map(String::valueOf).orElse(null);
        } catch (Refused _) {
            // A user who manages topics may lack the permission to describe broker configs.
            return null;
        }
    }

    private long retentionMs(int broker) {
        Map<String, String> values = CarriedSettings.values(admin.configs(Admin.BROKER, Integer.toString(broker),
                NODE_RETENTIONS.stream().map(Map.Entry::getKey).toList()));
        return NODE_RETENTIONS.stream().filter(each -> values.containsKey(each.getKey())).findFirst()
                .map(each -> each.getValue().toMillis(Long.parseLong(values.get(each.getKey()).strip()))).orElse(0L);
    }
}
