package moldau.status.explain;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import moldau.client.engine.admin.GroupDescription;
import moldau.client.engine.admin.GroupDescription.Member;
import moldau.client.TopicPartition;
import moldau.status.LagTotal;
import moldau.status.MemberFetches;
import moldau.status.PartitionLag;
import moldau.wire.message.DescribeClusterResponse.Client;
import moldau.wire.message.DescribeClusterResponse.GroupActivity;

/// All that the cluster shows of one group at one moment.
///
/// @param atMs by a clock that never goes back
/// @param partitions those that count for the group's lag
/// @param activity not of a coordinator if that does not observe
/// @param refused the clients that were denied the group, if it has no members
/// @param neighbors the members of the other groups that clients like this group's members have joined, by group
/// @param skipped sentences that name what could not be checked
public record GroupSample(long atMs, GroupDescription group, SortedMap<TopicPartition, Partition> partitions,
        MemberFetches fetches, GroupActivity activity, List<Client> refused, Map<String, List<Member>> neighbors,
        List<String> skipped) {

    /// A figure is -1 where it is not known.
    ///
    /// @param stable the last stable offset
    /// @param hasOnlyMarkers whether a read has shown that no record follows the group's offset
    /// @param transaction the one that begins at `stable`; null if it is not known
    /// @param lookalike another group whose member reads this partition with the same client id, address and user;
    ///     null if none is known
    public record Partition(PartitionLag lag, int leader, long start, long stable, boolean hasOnlyMarkers,
            OpenTransaction transaction, String lookalike) {}

    /// @param id the transactional id; null if no coordinator knows it, or the caller may not describe it
    /// @param ageMs since it began, or without an id since its last record
    public record OpenTransaction(long producerId, String id, long ageMs, long timeoutMs) {}

    boolean isQueue() {
        return group.protocolType().equals("share");
    }

    List<Member> members() {
        return group.members();
    }

    /// Whether it has all partitions that the members read. The caller may lack the right to describe some.
    boolean isWhole() {
        return members().stream().allMatch(each -> partitions.keySet().containsAll(each.assigned()));
    }

    LagTotal total() {
        return LagTotal.of(partitions.values().stream().map(Partition::lag).toList());
    }
}
