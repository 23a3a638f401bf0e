package moldau.backup;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import moldau.backup.ClusterState.GroupOffsets;
import moldau.backup.ClusterState.Offset;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.wire.message.ListGroupsResponse;

/// The offsets of a backup's groups in the topics of one restore, under the names that the topics get.
///
/// @param idle the groups whose offsets can be set
/// @param active the groups that have members, and take offsets only from them
record GroupRestore(List<GroupOffsets> idle, List<GroupOffsets> active) {
    private static final Set<String> WITHOUT_MEMBERS = Set.of("Empty", "Dead");

    /// @param names the restored name of each topic, by its name in the backup
    static GroupRestore of(ClusterAdmin admin, List<GroupOffsets> groups, Map<String, String> names) {
        List<GroupOffsets> renamed = groups.stream().map(group -> new GroupOffsets(group.group(), group.isShare(),
                group.offsets().stream().filter(it -> names.containsKey(it.topic()))
                        .map(it -> it.in(names.get(it.topic())))
                        .toList())).filter(group -> !group.offsets().isEmpty()).toList();
        Set<String> withMembers = renamed.isEmpty() ? Set.of() : new GroupInventory(admin, _ -> {}).listLoadedGroups()
                .stream().filter(it -> !WITHOUT_MEMBERS.contains(it.groupState()))
                .map(ListGroupsResponse.Group::groupId).collect(Collectors.toSet());
        Map<Boolean, List<GroupOffsets>> isActive =
                renamed.stream().collect(Collectors.partitioningBy(it -> withMembers.contains(it.group())));
        return new GroupRestore(isActive.get(false), isActive.get(true));
    }

    /// The idle groups, with no offset below the start of its partition. Records may have been deleted since the backup
    /// read the offset, even while it ran. A consumer would reset such an offset, by default to the end.
    List<GroupOffsets> idleFrom(Map<TopicPartition, Long> starts, Consumer<String> notes) {
        idle.stream().filter(GroupOffsets::lacksState).forEach(each -> notes.accept("Share group " + each.group()
                + " may get finished records again, because the backup has only its start offsets."));
        return idle.stream().map(group -> raised(group, starts, notes)).toList();
    }

    private static GroupOffsets raised(GroupOffsets group, Map<TopicPartition, Long> starts, Consumer<String> notes) {
        return new GroupOffsets(group.group(), group.isShare(), group.offsets().stream().map(each -> {
            var partition = new TopicPartition(each.topic(), each.partition());
            long start = starts.getOrDefault(partition, 0L);
            if (each.offset() >= start) return each;
            notes.accept("Group " + group.group() + " was at offset " + each.offset() + " of " + partition
                    + ", and gets the partition's start, " + start + ".");
            return each.at(start);
        }).toList());
    }

    /// Returns the settings of the idle groups that the cluster lacks, for a restore that leaves its other state alone.
    /// Without its settings, a queue would hand out delayed jobs at once. A group that has settings keeps them.
    StateChanges missingSettings(ClusterAdmin admin, ClusterState backup, Consumer<String> notes) {
        ClusterState wanted = backup.settingsOf(idle.stream().map(GroupOffsets::group).collect(Collectors.toSet()));
        var missing = new HashSet<String>();
        List<String> names = wanted.settings().stream().map(ClusterState.Settings::group).toList();
        var described = admin.configs().describe(AdminConfigs.GROUP, names, null).await();
        for (ClusterState.Settings each : wanted.settings()) {
            try {
                var here = Inventory.own(described.get(each.group()), Inventory.OF_GROUP);
                if (here.isEmpty()) {
                    missing.add(each.group());
                } else if (!here.equals(each.configs())) {
                    notes.accept("Group " + each.group() + " keeps its settings. The backup has " + each.configs());
                }
            } catch (Refused e) {
                notes.accept("The settings of group " + each.group() + " are not restored: " + e.getMessage());
            }
        }
        return StateChanges.between(ClusterState.EMPTY, wanted.settingsOf(missing));
    }

    /// A line for each group that gets offsets.
    List<String> lines() {
        return idle.stream().map(group -> "set the offsets of group " + group.group() + " in "
                + group.offsets().stream().map(Offset::topic).distinct().collect(Collectors.joining(", "))).toList();
    }
}
