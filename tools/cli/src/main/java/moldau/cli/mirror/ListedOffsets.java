package moldau.cli.mirror;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.Committed;
import moldau.client.engine.admin.KeyedResults;
import moldau.wire.message.ListGroupsResponse;

/// The groups that a cluster lists, with their committed offsets or, for share groups, their start offsets.
final class ListedOffsets {
    private final List<ListGroupsResponse.Group> groups;
    private final KeyedResults<String, SortedMap<TopicPartition, Committed>> committed;
    private final KeyedResults<String, SortedMap<TopicPartition, Committed>> starts;

    ListedOffsets(ClusterAdmin cluster) {
        this(cluster, cluster.groups().list(List.of(), List.of()));
    }

    /// @param groups those to ask for, which another cluster may have listed
    ListedOffsets(ClusterAdmin cluster, List<ListGroupsResponse.Group> groups) {
        this.groups = groups;
        this.committed = cluster.groupOffsets().committed(ids(false)).await();
        this.starts = cluster.shareOffsets().starts(ids(true)).await();
    }

    static boolean isShare(ListGroupsResponse.Group group) {
        return group.groupType().equalsIgnoreCase("share");
    }

    List<ListGroupsResponse.Group> groups() {
        return groups;
    }

    List<String> ids(boolean ofShareGroups) {
        return groups.stream().filter(it -> isShare(it) == ofShareGroups).map(it -> it.groupId()).toList();
    }

    /// Returns the offsets that a group has for some topics, or throws why they are not known.
    SortedMap<TopicPartition, Long> of(ListGroupsResponse.Group group, Set<String> topics) {
        var offsets = new TreeMap<TopicPartition, Long>();
        (isShare(group) ? starts : committed).get(group.groupId()).forEach((partition, it) -> {
            if (topics.contains(partition.topic()) && it.offset() >= 0) offsets.put(partition, it.offset());
        });
        return offsets;
    }
}
