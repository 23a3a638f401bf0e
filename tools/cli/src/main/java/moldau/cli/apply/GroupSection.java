package moldau.cli.apply;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import moldau.backup.BackupFailure;
import moldau.backup.Inventory;
import moldau.client.Unreachable;
import moldau.registry.json.PlainJson;
import moldau.status.DeadLetterSetup;
import moldau.wire.inventory.StateKind;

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
    public List<PlannedChange> plan(TargetCluster cluster, boolean prunes) {
        Map<String, Map<String, String>> existing = read(cluster);
        groups.forEach((name, settings) -> {
            String flaw = DeadLetterSetup.flawOfName(cluster.admin(), settings.value(DeadLetterSetup.TOPIC));
            if (flaw != null) cluster.warnings().accept("group " + name + ": " + flaw);
        });
        var wanted = new LinkedHashMap<>(groups);
        for (String name : prunes ? existing.keySet() : Set.<String>of()) {
            var unlisted = new YamlValue(name, section.line(), null);
            wanted.putIfAbsent(name, new WantedSettings(SettingsOwner.GROUP, unlisted));
        }
        var plan = new ArrayList<PlannedChange>();
        wanted.forEach((name, settings) ->
                settings.plan(cluster.admin(), existing.getOrDefault(name, Map.of())).ifPresent(plan::add));
        if (plan.stream().allMatch(each -> each.losses().isEmpty())) return plan;

        // A group that does not exist yet has no queued records, so changing its settings cannot lose data.
        var known = new HashSet<>(existing.keySet());
        try {
            known.addAll(new Inventory(cluster.admin(), _ -> { }).groupNames());
        } catch (BackupFailure _) {
            throw new Unreachable("the groups cannot be listed, because a group coordinator is unavailable");
        }
        return plan.stream().map(each -> known.contains(each.at().name()) ? each : each.losing(List.of())).toList();
    }

    private static Map<String, Map<String, String>> read(TargetCluster cluster) {
        var found = new TreeMap<String, Map<String, String>>();
        cluster.read(StateKind.GROUP_SETTINGS).settings().forEach(each -> found.put(each.group(), each.configs()));
        return found;
    }

    static Object export(TargetCluster cluster) {
        var exported = new TreeMap<String, Object>();
        read(cluster).forEach((name, own) ->
                exported.put(name, PlainJson.object(WantedSettings.KEY, SettingsOwner.GROUP.export(own))));
        return exported;
    }
}
