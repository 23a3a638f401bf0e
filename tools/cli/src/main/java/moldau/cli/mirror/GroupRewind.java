package moldau.cli.mirror;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.message.ListGroupsResponse;

/// Rewinds a target group's offsets to the truncation points of its partitions. Records from the source will reuse the
/// truncated offsets, so a group that stayed ahead would skip them.
///
/// A share group may have acknowledged records far beyond its start offset, and the protocol does not say which. So it
/// is always reset, if only to its current start offset, which clears that state.
record GroupRewind(ListGroupsResponse.Group group, SortedMap<TopicPartition, Long> offsets) {
    /// Finds the groups to rewind, and changes nothing. Fails if the group list may be incomplete, or an affected group
    /// has active members.
    ///
    /// @param cuts the first offset that is removed from each partition
    static List<GroupRewind> plan(ClusterAdmin admin, Map<TopicPartition, Long> cuts) {
        var rewinds = new ArrayList<GroupRewind>();
        if (cuts.isEmpty()) return rewinds;
        if (!GroupPlan.mayListAll(admin)) throw refused("listing all groups takes Describe on the cluster");
        if (GroupPlan.lacksCoordinator(admin)) throw refused("some groups have no coordinator");
        Set<String> topics = cuts.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
        var listed = new ListedOffsets(admin);
        for (ListGroupsResponse.Group group : listed.groups()) {
            SortedMap<TopicPartition, Long> offsets = listed.of(group, topics);
            offsets.keySet().retainAll(cuts.keySet());
            if (!ListedOffsets.isShare(group)) offsets.keySet().removeIf(each -> offsets.get(each) <= cuts.get(each));
            if (offsets.isEmpty()) continue;
            if (GroupPlan.hasMembers(group)) {
                throw refused("group " + Printable.escape(group.groupId()) + " may have read records that would be"
                        + " removed, and has active members. Stop them");
            }
            offsets.replaceAll((partition, offset) -> Math.min(offset, cuts.get(partition)));
            rewinds.add(new GroupRewind(group, offsets));
        }
        return rewinds;
    }

    private static Failure refused(String why) {
        return Failure.of(Exit.FAILED, MirrorCommand.FAILED, "nothing was truncated, because " + why);
    }

    /// Returns each change, beginning with a verb.
    List<String> changes() {
        return offsets.entrySet().stream().map(each -> "set the offset of group " + group.groupId() + " in "
                + each.getKey() + " to " + each.getValue()).toList();
    }

    /// Rewinds all groups at once, and throws the first failure.
    static void commit(ClusterAdmin admin, List<GroupRewind> rewinds) {
        var byShare = rewinds.stream().collect(Collectors.partitioningBy(each -> ListedOffsets.isShare(each.group),
                Collectors.toMap(each -> each.group.groupId(), GroupRewind::offsets)));
        admin.groupOffsets().commit(byShare.get(false)).await().all();
        for (var errors : admin.shareOffsets().alter(byShare.get(true)).await().all().values()) {
            for (Refused each : errors.values()) if (each != null) throw each;
        }
    }
}
