package moldau.apply;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import moldau.backup.BackupFailure;
import moldau.backup.Inventory;
import moldau.broker.config.ConfigSource;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.KeyedResults;
import moldau.records.json.PlainJson;
import moldau.wire.inventory.CarriedSettings;
import moldau.wire.message.DescribeConfigsResponse;

/// The section `groups`: the settings of queues and other groups. Their offsets are never touched.
final class GroupSection implements FileSection {
    private final YamlValue section;
    private final Map<String, WantedSettings> groups = new LinkedHashMap<>();

    GroupSection(YamlValue section) {
        this.section = section;
        section.entries().forEach((name, at) ->
                groups.put(name, new WantedSettings(SettingsOwner.GROUP, at.withKeys(List.of(WantedSettings.KEY)))));
    }

    @Override
    public void checkOwnedBy(Ownership owned) {
        section.entries().forEach((name, at) -> Ownership.check(owned.hasName(name), at, "group " + name));
    }

    @Override
    public List<PlannedChange> plan(PlanDraft draft) {
        TargetCluster cluster = draft.cluster;
        Map<String, Map<String, String>> existing = !draft.prunes ? new TreeMap<>()
                : read(cluster, name -> draft.owned.hasName(name) && !groups.containsKey(name));
        existing.putAll(ownSettings(cluster.admin(), groups.keySet()).all());
        existing.values().removeIf(Map::isEmpty);
        var wanted = new LinkedHashMap<>(groups);
        for (String name : existing.keySet()) {
            var unlisted = new YamlValue(name, section.line(), null);
            wanted.putIfAbsent(name, new WantedSettings(SettingsOwner.GROUP, unlisted));
        }
        draft.groups.putAll(wanted);
        draft.groupsBefore.putAll(existing);
        var changes = new SettingsChanges(cluster.admin(), SettingsOwner.GROUP, wanted.keySet().stream()
                .filter(name -> wanted.get(name).differsFrom(existing.getOrDefault(name, Map.of()))).toList());
        var plan = new ArrayList<PlannedChange>();
        wanted.forEach((name, settings) ->
                settings.plan(cluster, existing.getOrDefault(name, Map.of()), changes).ifPresent(plan::add));
        if (plan.stream().allMatch(each -> each.losses().isEmpty())) return plan;

        // A group that does not exist yet has no queued records, so changing its settings cannot lose data.
        var known = new HashSet<>(existing.keySet());
        known.addAll(activeNames(cluster));
        return plan.stream().map(each -> known.contains(each.at().name()) ? each : each.losing(List.of())).toList();
    }

    /// Returns the groups that have settings of their own, as far as the user may see them.
    static Map<String, Map<String, String>> read(TargetCluster cluster, Predicate<String> isWanted) {
        var found = new TreeMap<String, Map<String, String>>();
        List<String> names = configuredNames(cluster).stream().filter(isWanted).toList();
        var described = ownSettings(cluster.admin(), names);
        for (String name : names) {
            cluster.unlessDenied("group " + name + " is left out", () -> described.get(name))
                    .filter(own -> !own.isEmpty()).ifPresent(own -> found.put(name, own));
        }
        return found;
    }

    private static KeyedResults<String, Map<String, String>> ownSettings(ClusterAdmin admin,
            Collection<String> groups) {
        return admin.configs().describe(AdminConfigs.GROUP, groups, null).map((_, all) -> own(all)).await();
    }

    private static Map<String, String> own(List<DescribeConfigsResponse.Config> configs) {
        return CarriedSettings.values(configs.stream()
                .filter(each -> each.configSource() == ConfigSource.GROUP.code())
                .filter(each -> !SettingsOwner.isAutomatic(each.name())).toList());
    }

    private static List<String> configuredNames(TargetCluster cluster) {
        return cluster.unlessDenied("groups that have never had a member cannot be listed",
                () -> cluster.admin().configs().configured(AdminConfigs.GROUP)).orElseGet(() -> activeNames(cluster));
    }

    private static List<String> activeNames(TargetCluster cluster) {
        try {
            return new Inventory(cluster.admin(), _ -> { }).groupNames();
        } catch (BackupFailure _) {
            throw new Unreachable("the groups cannot be listed, because a group coordinator is unavailable");
        }
    }

    static Object export(TargetCluster cluster) {
        var exported = new TreeMap<String, Object>();
        read(cluster, _ -> true).forEach((name, own) ->
                exported.put(name, PlainJson.object(WantedSettings.KEY, SettingsOwner.GROUP.export(own))));
        return exported;
    }
}
