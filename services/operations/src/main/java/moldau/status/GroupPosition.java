package moldau.status;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminShareOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.Committed;
import moldau.client.engine.admin.GroupConversion;
import moldau.client.engine.admin.GroupDescription;
import moldau.client.engine.admin.KeyedResults;
import moldau.wire.message.ListGroupsResponse;
import moldau.wire.message.ShareGroupDescribeResponse;

/// A group's offsets and assignment, as its coordinator reports them.
///
/// @param offsets the committed offsets, or the start offsets of a share group
/// @param covered the partitions of the [LagScope], or those that a share group has ever been assigned
/// @param readers the members whose assignments are partitions; empty for a share group
public record GroupPosition(ListGroupsResponse.Group group, Map<TopicPartition, Committed> offsets,
        Set<TopicPartition> covered, List<GroupDescription.Member> readers) {
    private static final String SHARE = "share";

    /// Apache Kafka lists no state before 2.6. It lists no type before 3.8, where all groups are classic.
    public static ListGroupsResponse.Group withoutBlanks(ListGroupsResponse.Group group) {
        return group.withGroupState(group.groupState().isEmpty() ? "Unknown" : group.groupState())
                .withGroupType(group.groupType().isEmpty() ? "classic" : group.groupType());
    }

    /// Fetches the committed offsets of a group that is no share group. Blocks.
    public static GroupPosition of(ClusterAdmin admin, GroupDescription group) {
        return ofAll(admin, List.of(group)).get(group.group());
    }

    /// As [#of(Admin, GroupDescription)], for many groups at once.
    public static KeyedResults<String, GroupPosition> ofAll(ClusterAdmin admin, Collection<GroupDescription> groups) {
        var byName = new LinkedHashMap<String, GroupDescription>();
        for (GroupDescription each : groups) byName.put(each.group(), each);
        var counts = LagScope.partitionCounts(admin, groups.stream().flatMap(each -> readers(each).stream()).toList());
        return admin.groupOffsets().committed(byName.keySet()).map((name, committed) ->
                of(ListGroupsResponse.Group.DEFAULT.withGroupId(name), committed, byName.get(name), counts)).await();
    }

    /// Fetches the start offsets of a share group. Blocks.
    public static GroupPosition ofQueue(ClusterAdmin admin, String name) {
        return ofQueue(ListGroupsResponse.Group.DEFAULT.withGroupId(name).withGroupType(SHARE),
                admin.shareOffsets().offsets(name, null));
    }

    static GroupPosition ofQueue(ListGroupsResponse.Group group, Map<TopicPartition, AdminShareOffsets.Standing> all) {
        var starts = new TreeMap<TopicPartition, Committed>();
        all.forEach((each, it) -> {
            if (it.start() >= 0) starts.put(each, new Committed(it.start(), it.leaderEpoch(), ""));
        });
        return new GroupPosition(group, starts, all.keySet(), List.of());
    }

    static GroupPosition of(ListGroupsResponse.Group group, Map<TopicPartition, Committed> committed,
            GroupDescription described, ToIntFunction<String> partitionCounts) {
        List<GroupDescription.Member> readers = readers(described);
        return new GroupPosition(group, committed, LagScope.partitions(readers, partitionCounts), readers);
    }

    /// The assignments of other protocols, such as Connect's, are not partitions.
    public static List<GroupDescription.Member> readers(GroupDescription group) {
        return List.of("consumer", "streams").contains(group.protocolType()) ? group.members() : List.of();
    }

    static boolean isEmpty(ListGroupsResponse.Group group) {
        return group.groupState().equals("Empty");
    }

    String name() {
        return group.groupId();
    }

    public boolean isQueue() {
        return isQueue(group);
    }

    public static boolean isQueue(ListGroupsResponse.Group group) {
        return group.groupType().equalsIgnoreCase(SHARE);
    }

    /// Returns the group's offset in a partition, or -1 if it has none.
    public long offset(TopicPartition partition) {
        return offsets.containsKey(partition) ? offsets.get(partition).offset() : PartitionLag.UNKNOWN;
    }

    public Set<TopicPartition> partitions() {
        var all = new TreeSet<>(covered);
        all.addAll(offsets.keySet());
        return all;
    }

    /// Presents a share group as a consumer group. Several of its members can have the same partition.
    public static GroupDescription asConsumers(ShareGroupDescribeResponse.Group group) {
        List<GroupDescription.Member> members = group.members().stream()
                .map(each -> new GroupDescription.Member(each.memberId(), "", "", each.clientId(), each.clientHost(),
                        GroupDescription.Speaks.UNTOLD, each.memberEpoch(), each.subscribedTopicNames(), "",
                        List.copyOf(GroupConversion.assigned(each)), List.of()))
                .toList();
        return new GroupDescription(group.groupId(), GroupDescription.Type.CONSUMER, "share", group.groupState(),
                group.assignorName(), group.groupEpoch(), group.assignmentEpoch(), members);
    }
}
