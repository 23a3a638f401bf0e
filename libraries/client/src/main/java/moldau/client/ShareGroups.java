package moldau.client;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.base.Internal;
import moldau.client.engine.admin.BulkGroups;
import moldau.client.engine.admin.BulkShareOffsets;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.AlterShareGroupOffsetsRequest;
import moldau.wire.message.DeleteShareGroupOffsetsRequest;
import moldau.wire.message.DeleteShareGroupOffsetsResponse;
import moldau.wire.message.DescribeShareGroupOffsetsResponse;
import moldau.wire.message.ShareGroupDescribeResponse;

/// Administers share groups (KIP-932). Every method blocks, as in [Admin]. Use [Groups] to list and delete them.
public final class ShareGroups {
    private final Groups groups;
    private final Links links;

    /// A group's progress in one partition. A value that is unknown is -1.
    ///
    /// @param start the offset before which all records are finished
    /// @param lag the number of unfinished records
    /// @param redeliveries how many of those were released or timed out before. Apache Kafka does not report them, so
    ///     the count is 0 there.
    public record Standing(long start, int leaderEpoch, long lag, long redeliveries) {
        public Standing(long start, int leaderEpoch, long lag) {
            this(start, leaderEpoch, lag, 0);
        }
    }

    ShareGroups(Groups groups, Links links) {
        this.groups = groups;
        this.links = links;
    }

    /// Describes a share group.
    ///
    /// @throws Refused with `GROUP_ID_NOT_FOUND` if there is no share group of that name
    /// @hidden Programs should use [moldau.client.admin.Admin].
    @Internal
    public ShareGroupDescribeResponse.Group describe(String group, boolean withOperations) {
        return new BulkGroups(links).describeShare(List.of(group), withOperations).await().get(group).value();
    }

    /// Describes a group that may be of another type, in a cluster that may not support share groups.
    ///
    /// @return null if it is not a share group
    /// @hidden Programs should use [moldau.client.admin.Admin].
    @Internal
    public ShareGroupDescribeResponse.Group find(String group) {
        try {
            return describe(group, false);
        } catch (Refused refused) {
            if (refused.code() == Errors.GROUP_ID_NOT_FOUND
                    || refused.code() == Errors.UNSUPPORTED_VERSION) return null;
            throw refused;
        }
    }

    /// Returns the partitions that a member fetches from.
    ///
    /// @hidden Programs should use [moldau.client.admin.Admin].
    @Internal
    public static SortedSet<TopicPartition> assigned(ShareGroupDescribeResponse.Member member) {
        var all = new TreeSet<TopicPartition>();
        for (var topic : member.assignment().topicPartitions()) {
            for (int each : topic.partitions()) all.add(new TopicPartition(topic.topicName(), each));
        }
        return all;
    }

    /// Returns a group's progress. Partitions that do not exist, or that the caller may not describe, are left out.
    ///
    /// @param wanted null for all partitions in which the group has a start offset
    public SortedMap<TopicPartition, Standing> offsets(String group, Collection<TopicPartition> wanted) {
        return new BulkShareOffsets(links).offsets(List.of(group), _ -> wanted).await().get(group);
    }

    /// As [#offsets] for all partitions, with the state of single records where the brokers are Moldau's.
    ///
    /// @hidden Programs should use [moldau.client.admin.Admin].
    @Internal
    public SortedMap<TopicPartition, DescribeShareGroupOffsetsResponse.Partition> states(String group) {
        return new BulkShareOffsets(links).states(List.of(group)).await().get(group);
    }

    /// Asks the partitions' leaders how many of a group's jobs are due. A partition is left out, or has -1 due jobs,
    /// if the group has no delays or the leader does not count, as those of Apache Kafka do not.
    ///
    /// @hidden Programs should use the command `moldau group describe`.
    @Internal
    public Map<TopicPartition, DescribeShareGroupOffsetsResponse.Partition> dueJobs(
            String group, Collection<TopicPartition> wanted) {
        return new BulkShareOffsets(links).dueJobs(Map.of(group, wanted)).await().get(group);
    }

    /// Returns a group's start offsets in the form of committed offsets.
    public SortedMap<TopicPartition, Groups.Committed> starts(String group) {
        return new BulkShareOffsets(links).starts(List.of(group)).await().get(group);
    }

    /// Resets the start offsets of a group that has no members. The state of single records is discarded.
    ///
    /// @return the error of each partition that failed
    public SortedMap<TopicPartition, Refused> alterOffsets(String group, Map<TopicPartition, Long> starts) {
        return new BulkShareOffsets(links).alterOffsets(Map.of(group, starts)).await().get(group);
    }

    /// As [#alterOffsets], with states that [#states] has returned. That takes `Alter` on the cluster.
    ///
    /// @hidden Programs should use [moldau.client.admin.Admin].
    @Internal
    public SortedMap<TopicPartition, Refused> alterStates(
            String group, Map<TopicPartition, AlterShareGroupOffsetsRequest.Partition> rows) {
        return new BulkShareOffsets(links).alterStates(Map.of(group, rows)).await().get(group);
    }

    /// Deletes the offsets of these topics from a group that has no members.
    ///
    /// @return the error of each topic that failed
    public SortedMap<String, Refused> deleteOffsets(String group, Collection<String> topics) {
        var request = new DeleteShareGroupOffsetsRequest(
                group, topics.stream().map(DeleteShareGroupOffsetsRequest.Topic::new).toList());
        var answer = groups.ask(group, request, Short.MAX_VALUE, DeleteShareGroupOffsetsResponse.class);
        Refused.check(answer.errorCode(), "group " + group, answer.errorMessage());
        var refusals = new TreeMap<String, Refused>();
        for (var row : answer.responses()) {
            if (row.errorCode() == Errors.NONE) continue;
            refusals.put(row.topicName(), new Refused(row.errorCode(), "topic " + row.topicName(), row.errorMessage()));
        }
        return refusals;
    }
}
