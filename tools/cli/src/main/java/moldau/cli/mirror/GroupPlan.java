package moldau.cli.mirror;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import moldau.broker.mirror.ShareStarts;
import moldau.client.Admin;
import moldau.client.Groups;
import moldau.client.TopicPartition;
import moldau.state.share.ShareProgress;
import moldau.state.share.ShareStateCopy;
import moldau.wire.acl.AclOperation;
import moldau.wire.conversation.ClusterPermission;
import moldau.wire.message.DescribeAclsResponse;
import moldau.wire.message.DescribeShareGroupOffsetsResponse;
import moldau.wire.message.ListGroupsResponse;
import moldau.wire.mirror.MirrorDefinition;

/// The part of a [MirrorPlan] that compares the offsets of consumer, Streams and share groups.
record GroupPlan(Admin source, Admin target, MirrorDefinition mirror, PlanFindings found) {
    private static final String OFFSETS = "__consumer_offsets";

    void compare(Set<String> topics) {
        checkListIsWhole();
        Map<String, ListGroupsResponse.Group> here = target.groups().list(List.of(), List.of()).stream()
                .collect(Collectors.toMap(ListGroupsResponse.Group::groupId, each -> each));
        for (ListGroupsResponse.Group each : source.groups().list(List.of(), List.of())) {
            found.attempt("group " + each.groupId(), () -> compare(each, here.get(each.groupId()), topics));
        }
    }

    /// Reports if the source's group list may be incomplete. It silently omits groups that the user may not describe or
    /// that have no coordinator.
    private void checkListIsWhole() {
        if (!mayListAll(source)) {
            found.notes.leftOut("the groups that the source does not list, if there are any: the mirror's user lacks"
                    + " the permission Describe on the cluster");
        }
        if (lacksCoordinator(source)) found.notCompared("some groups", "they have no coordinator at the source");
    }

    static boolean mayListAll(Admin admin) {
        int operations = admin.describeCluster(false, true).clusterAuthorizedOperations();
        return ClusterPermission.byOperations(operations, AclOperation.DESCRIBE).orElseGet(() -> {
            DescribeAclsResponse acls = admin.links().askAny(ClusterPermission.PROBE, DescribeAclsResponse.class);
            return ClusterPermission.byProbe(acls, AclOperation.DESCRIBE);
        });
    }

    static boolean lacksCoordinator(Admin admin) {
        return admin.topics().stream().filter(each -> each.name().equals(OFFSETS))
                .flatMap(each -> each.partitions().stream()).anyMatch(each -> each.leaderId() < 0);
    }

    static boolean hasMembers(ListGroupsResponse.Group group) {
        return !Set.of("Empty", "Dead").contains(group.groupState());
    }

    /// Returns the offsets that a group has for some topics.
    static SortedMap<TopicPartition, Long> offsets(Admin admin, ListGroupsResponse.Group group, Set<String> topics) {
        Map<TopicPartition, Groups.Committed> all = group.groupType().equalsIgnoreCase("share")
                ? admin.groups().shares().starts(group.groupId()) : admin.groups().committed(group.groupId());
        var offsets = new TreeMap<TopicPartition, Long>();
        all.forEach((partition, it) -> {
            if (topics.contains(partition.topic()) && it.offset() >= 0) offsets.put(partition, it.offset());
        });
        return offsets;
    }

    /// @param listed the target cluster's group of the same name; null if none is listed
    private void compare(ListGroupsResponse.Group group, ListGroupsResponse.Group listed, Set<String> topics) {
        SortedMap<TopicPartition, Long> theirs = offsets(source, group, topics);
        if (theirs.isEmpty()) return;
        if (group.groupType().equalsIgnoreCase("share")) compareFinished(group.groupId(), theirs.keySet());
        Map<TopicPartition, Long> ours = offsets(target, group, topics);
        theirs.entrySet().removeIf(each -> each.getValue().equals(ours.get(each.getKey())));
        if (theirs.isEmpty()) return;
        // A mirror commits no offset beyond the end of the log.
        source.offsets(theirs.keySet(), Admin.LATEST).forEach((each, end) -> theirs.merge(each, end, Math::min));
        boolean hasMembers = listed != null && hasMembers(listed);
        theirs.forEach((partition, there) -> compare(
                group.groupId(), partition, there, ours.getOrDefault(partition, -1L), hasMembers));
    }

    private void compareFinished(String group, Set<TopicPartition> partitions) {
        var ours = target.groups().shares().states(group);
        source.groups().shares().states(group).forEach((partition, there) -> {
            if (!partitions.contains(partition)) return;
            if (there.state() == null) found.notes.notCopied(ShareStarts.withoutState(group));
            long repeated = ShareStateCopy.repeated(progress(there), progress(ours.get(partition)));
            if (repeated == 0) return;
            String records = repeated + " records of " + partition;
            found.change("mark " + records + " as finished for group " + group,
                    "group " + group + " has finished " + records + " only at the source");
        });
    }

    /// @param row null if the share group has no state for the partition
    private static ShareProgress progress(DescribeShareGroupOffsetsResponse.Partition row) {
        if (row == null) return ShareProgress.NONE;
        return row.state() == null ? ShareProgress.startingAt(row.startOffset())
                : ShareStateCopy.read(row.state(), row.startOffset(), Long.MAX_VALUE);
    }

    /// @param here the group's offset on the target cluster; -1 if it has none
    private void compare(String group, TopicPartition partition, long there, long here, boolean hasMembers) {
        if (here == there || here > there && mirror.phase().isOver()) return;
        String lack = "group " + group + " is at offset " + there + " of " + partition + " at the source, and "
                + (here < 0 ? "has no offset" : "at " + here) + " here";
        if (here > there && (hasMembers || !mirror.isFailback())) found.notes.notCopied(lack);
        else if (hasMembers) found.notes.leftOut(lack + ", where it has members");
        else found.change("set the offset of group " + group + " in " + partition + " to " + there, lack);
    }
}
