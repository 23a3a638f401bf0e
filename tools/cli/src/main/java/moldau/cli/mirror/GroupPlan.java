package moldau.cli.mirror;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import moldau.broker.mirror.ShareStarts;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.state.share.ShareProgress;
import moldau.state.share.ShareStateCopy;
import moldau.wire.acl.AclOperation;
import moldau.wire.message.DescribeShareGroupOffsetsResponse;
import moldau.wire.message.ListGroupsResponse;
import moldau.wire.mirror.MirrorDefinition;

/// The part of a [MirrorPlan] that compares the offsets of consumer, Streams and share groups.
record GroupPlan(ClusterAdmin source, ClusterAdmin target, MirrorDefinition mirror, PlanFindings found) {
    private static final String OFFSETS = "__consumer_offsets";

    void compare(Set<String> topics) {
        checkListIsWhole();
        Map<String, ListGroupsResponse.Group> here = target.groups().list(List.of(), List.of()).stream()
                .collect(Collectors.toMap(ListGroupsResponse.Group::groupId, each -> each));
        var theirs = new ListedOffsets(source);
        var readers = new ArrayList<ListGroupsResponse.Group>();
        forEach(theirs.groups(), group -> {
            if (!theirs.of(group, topics).isEmpty()) readers.add(group);
        });
        var ours = new ListedOffsets(target, readers);
        var differing = new LinkedHashMap<ListGroupsResponse.Group, Map<TopicPartition, Long>>();
        forEach(readers, group -> {
            SortedMap<TopicPartition, Long> offsets = theirs.of(group, topics);
            offsets.entrySet().removeAll(ours.of(group, topics).entrySet());
            differing.put(group, offsets);
        });
        var ourStates = target.shareOffsets().states(ours.ids(true)).await();
        var theirStates = source.shareOffsets().states(ours.ids(true)).await();
        var ends = BothLogs.ends(source, differing.values().stream().flatMap(it -> it.keySet().stream()).toList());
        forEach(differing.keySet(), group -> {
            String id = group.groupId();
            if (ListedOffsets.isShare(group)) {
                compareFinished(id, theirs.of(group, topics).keySet(), theirStates.get(id), ourStates.get(id));
            }
            Map<TopicPartition, Long> present = ours.of(group, topics);
            boolean hasMembers = here.containsKey(id) && hasMembers(here.get(id));
            // A mirror commits no offset beyond the end of the log.
            differing.get(group).forEach((partition, there) -> compare(id, partition,
                    Math.min(there, ends.get(partition)), present.getOrDefault(partition, -1L), hasMembers));
        });
    }

    /// A group that cannot be read is not compared, and does not hide the others.
    private void forEach(Collection<ListGroupsResponse.Group> groups, Consumer<ListGroupsResponse.Group> comparison) {
        for (var each : groups) found.attempt("group " + each.groupId(), () -> comparison.accept(each));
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

    static boolean mayListAll(ClusterAdmin admin) {
        return admin.nodes().permits(AclOperation.DESCRIBE);
    }

    static boolean lacksCoordinator(ClusterAdmin admin) {
        return admin.topics().list().stream().filter(each -> each.name().equals(OFFSETS))
                .flatMap(each -> each.partitions().stream()).anyMatch(each -> each.leaderId() < 0);
    }

    static boolean hasMembers(ListGroupsResponse.Group group) {
        return !Set.of("Empty", "Dead").contains(group.groupState());
    }

    private void compareFinished(String group, Set<TopicPartition> partitions,
            Map<TopicPartition, DescribeShareGroupOffsetsResponse.Partition> theirs,
            Map<TopicPartition, DescribeShareGroupOffsetsResponse.Partition> ours) {
        theirs.forEach((partition, there) -> {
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
