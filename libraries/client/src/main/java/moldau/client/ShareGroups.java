package moldau.client;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import moldau.wire.Errors;
import moldau.wire.message.AlterShareGroupOffsetsRequest;
import moldau.wire.message.AlterShareGroupOffsetsResponse;
import moldau.wire.message.DeleteShareGroupOffsetsRequest;
import moldau.wire.message.DeleteShareGroupOffsetsResponse;
import moldau.wire.message.DescribeShareGroupOffsetsRequest;
import moldau.wire.message.DescribeShareGroupOffsetsResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.message.ShareGroupDescribeRequest;
import moldau.wire.message.ShareGroupDescribeResponse;

/// Share groups (KIP-932) as an administrator sees them. Every method blocks, as in [Admin]. They are listed and
/// deleted as all [Groups] are.
public final class ShareGroups {
    private final Groups groups;

    /// How far a group is with a partition. Each is -1 where it is not known.
    ///
    /// @param start all records before it are finished
    /// @param lag how many records are not
    /// @param redeliveries how many of those were delivered before, and then released or not acknowledged in time.
    ///     Apache Kafka does not report them, so the count is 0 there
    public record Standing(long start, int leaderEpoch, long lag, long redeliveries) {
        public Standing(long start, int leaderEpoch, long lag) {
            this(start, leaderEpoch, lag, 0);
        }
    }

    ShareGroups(Groups groups) {
        this.groups = groups;
    }

    /// State and members. A group that is none of this kind is refused with GROUP_ID_NOT_FOUND.
    public ShareGroupDescribeResponse.Group describe(String group, boolean withOperations) {
        var answer = ask(group, new ShareGroupDescribeRequest(List.of(group), withOperations),
                ShareGroupDescribeResponse.class);
        var found = Groups.only(group, answer.groups(), ShareGroupDescribeResponse.Group::groupId);
        Refused.check(found.errorCode(), "group " + group, found.errorMessage());
        return found;
    }

    /// As [#describe], where a group may be of any kind and a cluster may have no share groups.
    ///
    /// @return null if it is no share group
    public ShareGroupDescribeResponse.Group find(String group) {
        try {
            return describe(group, false);
        } catch (Refused refused) {
            if (refused.code() == Errors.GROUP_ID_NOT_FOUND
                    || refused.code() == Errors.UNSUPPORTED_VERSION) return null;
            throw refused;
        }
    }

    /// The partitions that a member fetches from.
    public static SortedSet<TopicPartition> assigned(ShareGroupDescribeResponse.Member member) {
        var all = new TreeSet<TopicPartition>();
        for (var topic : member.assignment().topicPartitions()) {
            for (int each : topic.partitions()) all.add(new TopicPartition(topic.topicName(), each));
        }
        return all;
    }

    /// @param wanted null for all that the group has begun with
    /// @return without those that may not be seen or do not exist
    public SortedMap<TopicPartition, Standing> offsets(String group, Collection<TopicPartition> wanted) {
        var request = new DescribeShareGroupOffsetsRequest(List.of(new DescribeShareGroupOffsetsRequest.Group(group,
                wanted == null ? null : byTopic(wanted, TopicPartition::partition,
                        DescribeShareGroupOffsetsRequest.Topic::new))));
        var found = Groups.only(group, ask(group, request, DescribeShareGroupOffsetsResponse.class).groups(),
                DescribeShareGroupOffsetsResponse.Group::groupId);
        Refused.check(found.errorCode(), "group " + group, found.errorMessage());
        var all = new TreeMap<TopicPartition, Standing>();
        for (var topic : found.topics()) {
            for (var row : topic.partitions()) {
                var partition = new TopicPartition(topic.topicName(), row.partitionIndex());
                short error = row.errorCode();
                if (error == Errors.TOPIC_AUTHORIZATION_FAILED || error == Errors.UNKNOWN_TOPIC_OR_PARTITION) continue;
                Refused.check(error, partition.toString(), row.errorMessage());
                all.put(partition, new Standing(row.startOffset(), row.leaderEpoch(), row.lag(), row.redeliveries()));
            }
        }
        return all;
    }

    /// Where a group starts in the partitions with which it has begun, in the terms of other groups.
    public SortedMap<TopicPartition, Groups.Committed> starts(String group) {
        var starts = new TreeMap<TopicPartition, Groups.Committed>();
        offsets(group, null).forEach((each, it) -> {
            if (it.start() >= 0) starts.put(each, new Groups.Committed(it.start(), it.leaderEpoch(), ""));
        });
        return starts;
    }

    /// Puts a group without members to other offsets; what it knew of single records there is forgotten.
    ///
    /// @return why it was not done, for those of which that is so
    public SortedMap<TopicPartition, Refused> alterOffsets(String group, Map<TopicPartition, Long> starts) {
        var request = new AlterShareGroupOffsetsRequest(group, byTopic(starts.keySet(),
                each -> new AlterShareGroupOffsetsRequest.Partition(each.partition(), starts.get(each)),
                AlterShareGroupOffsetsRequest.Topic::new));
        var answer = ask(group, request, AlterShareGroupOffsetsResponse.class);
        Refused.check(answer.errorCode(), "group " + group, answer.errorMessage());
        var refusals = new TreeMap<TopicPartition, Refused>();
        for (var topic : answer.responses()) {
            for (var row : topic.partitions()) {
                if (row.errorCode() == Errors.NONE) continue;
                var partition = new TopicPartition(topic.topicName(), row.partitionIndex());
                refusals.put(partition, new Refused(row.errorCode(), partition.toString(), row.errorMessage()));
            }
        }
        return refusals;
    }

    /// Has a group without members forget these topics.
    ///
    /// @return why it was not done, for those of which that is so
    public SortedMap<String, Refused> deleteOffsets(String group, Collection<String> topics) {
        var request = new DeleteShareGroupOffsetsRequest(
                group, topics.stream().map(DeleteShareGroupOffsetsRequest.Topic::new).toList());
        var answer = ask(group, request, DeleteShareGroupOffsetsResponse.class);
        Refused.check(answer.errorCode(), "group " + group, answer.errorMessage());
        var refusals = new TreeMap<String, Refused>();
        for (var row : answer.responses()) {
            if (row.errorCode() == Errors.NONE) continue;
            refusals.put(row.topicName(), new Refused(row.errorCode(), "topic " + row.topicName(), row.errorMessage()));
        }
        return refusals;
    }

    private <A extends Response> A ask(String group, Request request, Class<A> type) {
        return groups.ask(group, request, Short.MAX_VALUE, type);
    }

    private static <P, T> List<T> byTopic(
            Collection<TopicPartition> all, Function<TopicPartition, P> partition,
                    BiFunction<String, List<P>, T> topic) {
        var rows = new TreeMap<String, List<P>>();
        for (TopicPartition each : all) rows.computeIfAbsent(each.topic(),
                _ -> new ArrayList<>()).add(partition.apply(each));
        return rows.entrySet().stream().map(each -> topic.apply(each.getKey(), each.getValue())).toList();
    }
}
