package moldau.cli.mirror;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import moldau.broker.mirror.GroupSettingChanges;
import moldau.broker.mirror.SourceSettings;
import moldau.client.Refused;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;
import moldau.wire.message.ListConfigResourcesResponse;
import moldau.wire.message.ListGroupsResponse;
import moldau.wire.mirror.MirrorDefinition;

/// The part of a [MirrorPlan] that compares the settings of groups.
record GroupSettingsPlan(ClusterAdmin source, ClusterAdmin target, MirrorDefinition mirror, ClusterTopics local,
        PlanFindings found) {
    /// @param topics the topics that the mirror copies
    void compare(Set<String> topics) {
        ListConfigResourcesResponse listed = configured();
        if (listed.errorCode() == Errors.NONE && listed.configResources().isEmpty()) return;
        Set<String> readers = readers(source, topics);
        Set<String> queues = source.groups().list(List.of(), List.of("share")).stream()
                .map(ListGroupsResponse.Group::groupId).filter(readers::contains).collect(Collectors.toSet());
        var rules = new GroupSettingChanges(mirror, local, readers, queues, found.notes);
        boolean mayDelay = ClusterTopics.describe(source, topics.stream().limit(1).toList()).values().stream()
                .allMatch(SourceSettings::areOfMoldau);
        Set<String> inUse = readers(target, local.names().stream()
                .filter(each -> local.mirrorOf(each) == null && !topics.contains(each)).collect(Collectors.toSet()));
        List<String> groups = rules.groups(listed);
        if (groups.isEmpty()) return;
        var here = target.configs().describe(AdminConfigs.GROUP, groups, null).await();
        for (var each : source.configs().describeRequest(AdminConfigs.GROUP, groups, null).await()) {
            Map<String, String> theirs = rules.theirs(each, mayDelay);
            if (theirs == null) continue;
            String group = each.resourceName();
            compare(rules, group, theirs, GroupSettingChanges.own(here.get(group)), inUse.contains(group));
        }
    }

    private ListConfigResourcesResponse configured() {
        try {
            return source.configs().listRequest(List.of(AdminConfigs.GROUP)).await();
        } catch (Refused e) {
            if (e.code() != Errors.UNSUPPORTED_VERSION) throw e;
            return ListConfigResourcesResponse.DEFAULT;
        }
    }

    private static Set<String> readers(ClusterAdmin cluster, Set<String> topics) {
        var listed = new ListedOffsets(cluster);
        return listed.groups().stream().filter(each -> !listed.of(each, topics).isEmpty())
                .map(ListGroupsResponse.Group::groupId).collect(Collectors.toSet());
    }

    private void compare(GroupSettingChanges rules, String group, Map<String, String> theirs,
            Map<String, String> ours, boolean isInUse) {
        Map<String, String> changes = GroupSettingChanges.differences(theirs, ours, Set.of());
        // After a promotion, the target owns its settings, so only missing ones count as differences.
        if (mirror.phase().isOver()) changes.keySet().removeAll(ours.keySet());
        if (changes.isEmpty() || !rules.mayChange(group, isInUse)) return;
        changes.forEach((key, value) -> {
            String setting = key + '=' + value + " of group " + group;
            if (rules.queues().contains(group)) found.change("set " + setting, setting);
            else if (mirror.phase().isOver()) found.notes.notCopied(setting);
            else found.change("set " + setting);
        });
    }
}
