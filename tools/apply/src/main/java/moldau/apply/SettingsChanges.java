package moldau.apply;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import moldau.client.Refused;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.client.engine.admin.KeyedResults;
import moldau.status.EachBroker;
import moldau.wire.inventory.CarriedSettings;
import moldau.wire.message.DescribeConfigsResponse;

/// The requests that all topics, or all groups, of one plan share for the changes of their settings.
final class SettingsChanges {
    private static final List<Map.Entry<String, TimeUnit>> NODE_RETENTIONS = List.of(
            Map.entry("log.retention.ms", TimeUnit.MILLISECONDS), Map.entry("log.retention.minutes", TimeUnit.MINUTES),
            Map.entry("log.retention.hours", TimeUnit.HOURS));

    final ChangeBatch<String, List<ConfigOp>, Void> batch;
    private final ClusterAdmin admin;
    private final SettingsOwner owner;
    private final List<String> names;
    /// The descriptions are large, so only those of one request are kept.
    private Set<String> window = Set.of();
    private KeyedResults<String, List<DescribeConfigsResponse.Config>> described;
    private List<Long> retentionsMs;

    /// @param names those whose settings differ from the file, in the order in which they are planned
    SettingsChanges(ClusterAdmin admin, SettingsOwner owner, List<String> names) {
        this.admin = admin;
        this.owner = owner;
        this.names = names;
        this.batch = new ChangeBatch<>((changes, validateOnly) ->
                admin.configs().alter(owner.resourceType, changes, validateOnly));
    }

    EffectiveSettings effective(String name) {
        if (!window.contains(name)) {
            window = new TreeSet<>(names.stream().skip(names.indexOf(name)).limit(AdminConfigs.DESCRIBED_MAX).toList());
            described = admin.configs().describe(owner.resourceType, window, null).await();
        }
        return new EffectiveSettings(owner, described.get(name), this::retentionOfBrokers);
    }

    /// Returns the shortest default retention among the brokers, or null if it cannot be read. A topic's config
    /// synonyms omit `log.retention.hours` and `log.retention.minutes`, so the brokers' configs are described.
    private String retentionOfBrokers() {
        if (retentionsMs == null) retentionsMs = readRetentions();
        return retentionsMs.stream().min(Comparator.comparingLong(DataLoss::limit)).map(String::valueOf).orElse(null);
    }

    private List<Long> readRetentions() {
        try {
            return EachBroker.settings(admin, NODE_RETENTIONS.stream().map(Map.Entry::getKey).toList()).all().values()
                    .stream().map(each -> retentionMs(CarriedSettings.values(each))).toList();
        } catch (Refused _) {
            // A user who manages topics may lack the permission to describe broker configs.
            return List.of();
        }
    }

    private static long retentionMs(Map<String, String> values) {
        return NODE_RETENTIONS.stream().filter(each -> values.containsKey(each.getKey())).findFirst()
                .map(each -> each.getValue().toMillis(Long.parseLong(values.get(each.getKey()).strip()))).orElse(0L);
    }
}
