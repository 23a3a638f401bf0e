package moldau.status;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.client.Admin;
import moldau.client.GroupDescription;
import moldau.client.Groups;
import moldau.client.Refused;
import moldau.client.ShareGroups;
import moldau.client.TopicPartition;
import moldau.wire.message.ListGroupsResponse;

/// A group's offsets and assignment, as its coordinator reports them.
///
/// @param offsets the committed offsets, or the start offsets of a share group
/// @param assigned the partitions that the members read, or that a share group has ever been assigned
/// @param members the number of members; -1 if unknown
public record GroupPosition(ListGroupsResponse.Group group, Map<TopicPartition, Groups.Committed> offsets,
        Set<TopicPartition> assigned, int members) {
    private static final String SHARE = "share";

    /// Returns all groups that one broker coordinates. Blocks.
    static List<GroupPosition> allAt(Admin admin, int broker) {
        List<Groups.Progress> all = admin.groups().progressAt(broker);
        Map<String, GroupDescription> active = admin.groups().describeAt(broker,
                all.stream().map(Groups.Progress::group).filter(each -> !isEmpty(each)).toList());
        return all.stream().map(each -> {
            GroupDescription described = active.get(each.group().groupId());
            return described != null ? of(each.group(), each.committed(), described)
                    : new GroupPosition(each.group(), each.committed(), assignedToQueue(admin, each.group()),
                            isEmpty(each.group()) ? 0 : -1);
        }).toList();
    }

    private static Set<TopicPartition> assignedToQueue(Admin admin, ListGroupsResponse.Group group) {
        if (!group.groupType().equalsIgnoreCase(SHARE)) return Set.of();
        try {
            return ofQueue(admin, group.groupId()).assigned;
        } catch (Refused _) {
            // The group may just have been deleted, which must not fail the listing of the other groups.
            return Set.of();
        }
    }

    public static GroupPosition of(GroupDescription group, Map<TopicPartition, Groups.Committed> committed) {
        return of(ListGroupsResponse.Group.DEFAULT.withGroupId(group.group()), committed, group);
    }

    /// Fetches the start offsets of a share group. Blocks.
    public static GroupPosition ofQueue(Admin admin, String name) {
        Map<TopicPartition, ShareGroups.Standing> all = admin.groups().shares().offsets(name, null);
        var starts = new TreeMap<TopicPartition, Groups.Committed>();
        all.forEach((each, it) -> {
            if (it.start() >= 0) starts.put(each, new Groups.Committed(it.start(), it.leaderEpoch(), ""));
        });
        return new GroupPosition(
                ListGroupsResponse.Group.DEFAULT.withGroupId(name).withGroupType(SHARE), starts, all.keySet(), -1);
    }

    private static GroupPosition of(ListGroupsResponse.Group group, Map<TopicPartition, Groups.Committed> committed,
            GroupDescription described) {
        var assigned = new HashSet<TopicPartition>();
        // The assignments of other protocols, such as Connect's, are not partitions.
        if (List.of("consumer", "streams").contains(described.protocolType())) {
            for (GroupDescription.Member each : described.members()) assigned.addAll(each.assigned());
        }
        return new GroupPosition(group, committed, assigned, described.members().size());
    }

    static boolean isEmpty(ListGroupsResponse.Group group) {
        return group.groupState().equals("Empty");
    }

    String name() {
        return group.groupId();
    }

    boolean isQueue() {
        return group.groupType().equalsIgnoreCase(SHARE);
    }

    /// Returns the group's offset in a partition, or -1 if it has none.
    long offset(TopicPartition partition) {
        return offsets.containsKey(partition) ? offsets.get(partition).offset() : PartitionLag.UNKNOWN;
    }

    public Set<TopicPartition> partitions() {
        var all = new TreeSet<>(assigned);
        all.addAll(offsets.keySet());
        return all;
    }
}
