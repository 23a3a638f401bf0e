package moldau.client.engine.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.AlterShareGroupOffsetsRequest;
import moldau.wire.message.AlterShareGroupOffsetsResponse;
import moldau.wire.message.DeleteShareGroupOffsetsRequest;
import moldau.wire.message.DeleteShareGroupOffsetsResponse;
import moldau.wire.message.DescribeShareGroupOffsetsRequest;
import moldau.wire.message.DescribeShareGroupOffsetsResponse;

/// Reads, sets and deletes the start offsets of share groups (KIP-932).
public final class AdminShareOffsets {
    private final Links links;

    /// A group's progress in one partition. A value that is unknown is -1.
    ///
    /// @param start the offset before which all records are finished
    /// @param lag the number of unfinished records
    /// @param redeliveries how many of those were released or timed out before. Apache Kafka does not report them, so
    ///     the count is 0 there.
    public record Standing(long start, int leaderEpoch, long lag, long redeliveries) {}

    AdminShareOffsets(Links links) {
        this.links = links;
    }

    /// @param wanted null for all partitions in which the group has a start offset
    public SortedMap<TopicPartition, Standing> offsets(String group, Collection<TopicPartition> wanted) {
        return offsets(List.of(group), _ -> wanted).await().get(group);
    }

    /// Returns the groups' progress. Partitions that do not exist, or that the caller may not describe, are left out.
    ///
    /// @param wanted gives a group's partitions, or null for all in which it has a start offset
    public BulkCall<String, SortedMap<TopicPartition, Standing>> offsets(
            Collection<String> groups, Function<String, Collection<TopicPartition>> wanted) {
        return rows(groups, wanted, false).map((_, rows) -> {
            var all = new TreeMap<TopicPartition, Standing>();
            rows.forEach((partition, row) -> all.put(partition,
                    new Standing(row.startOffset(), row.leaderEpoch(), row.lag(), row.redeliveries())));
            return all;
        });
    }

    public SortedMap<TopicPartition, Committed> starts(String group) {
        return starts(List.of(group)).await().get(group);
    }

    /// Returns the start offsets in the form of committed offsets.
    public BulkCall<String, SortedMap<TopicPartition, Committed>> starts(Collection<String> groups) {
        return offsets(groups, _ -> null).map((_, offsets) -> {
            var starts = new TreeMap<TopicPartition, Committed>();
            offsets.forEach((each, it) -> {
                if (it.start() >= 0) starts.put(each, new Committed(it.start(), it.leaderEpoch(), ""));
            });
            return starts;
        });
    }

    /// Returns the progress in all partitions, with the state of single records where the brokers are Moldau's.
    public BulkCall<String, SortedMap<TopicPartition, DescribeShareGroupOffsetsResponse.Partition>> states(
            Collection<String> groups) {
        return rows(groups, _ -> null, true);
    }

    private BulkCall<String, SortedMap<TopicPartition, DescribeShareGroupOffsetsResponse.Partition>> rows(
            Collection<String> groups, Function<String, Collection<TopicPartition>> wanted, boolean withState) {
        return CoordinatorRound.toGroups(links, groups, to -> {
            var asked = to.keys().stream().map(group -> row(group, wanted.apply(group), withState)).toList();
            return BulkCall.byKey(to.keys(), to.ask(describeRequest(asked)), it -> it.groupId());
        }).map((_, found) -> partitions(found));
    }

    /// Asks a coordinator for the progress of one group in all its partitions, whatever the error code.
    public AdminRequest<DescribeShareGroupOffsetsResponse.Group> describeRequest(String group) {
        return describeRequest(List.of(row(group, null, false))).map(List::getFirst);
    }

    private AdminRequest<List<DescribeShareGroupOffsetsResponse.Group>> describeRequest(
            List<DescribeShareGroupOffsetsRequest.Group> groups) {
        var request = new DescribeShareGroupOffsetsRequest(groups);
        return AdminRequest.of(links, request, DescribeShareGroupOffsetsResponse.class).map(it -> it.groups());
    }

    private static DescribeShareGroupOffsetsRequest.Group row(
            String group, Collection<TopicPartition> partitions, boolean withState) {
        var topics = TopicRows.of(partitions, TopicPartition::partition, DescribeShareGroupOffsetsRequest.Topic::new);
        return new DescribeShareGroupOffsetsRequest.Group(group, topics, withState);
    }

    private static SortedMap<TopicPartition, DescribeShareGroupOffsetsResponse.Partition> partitions(
            DescribeShareGroupOffsetsResponse.Group group) {
        NotReady.checkCoordinator(group.errorCode(), "group " + group.groupId(), group.errorMessage());
        var all = new TreeMap<TopicPartition, DescribeShareGroupOffsetsResponse.Partition>();
        for (var topic : group.topics()) {
            for (var row : topic.partitions()) {
                var partition = new TopicPartition(topic.topicName(), row.partitionIndex());
                short error = row.errorCode();
                if (error == Errors.TOPIC_AUTHORIZATION_FAILED || error == Errors.UNKNOWN_TOPIC_OR_PARTITION) continue;
                Refused.check(error, partition.toString(), row.errorMessage());
                all.put(partition, row);
            }
        }
        return all;
    }

    /// Asks the partitions' leaders how many of each group's jobs are due. A partition is left out, or has -1 due jobs,
    /// if the group has no delays or the leader does not count, as those of Apache Kafka do not.
    ///
    /// @param wanted the partitions of each group
    public BulkCall<String, Map<TopicPartition, DescribeShareGroupOffsetsResponse.Partition>> dueJobs(
            Map<String, ? extends Collection<TopicPartition>> wanted) {
        return BulkCall.of(links, wanted.keySet(), groups -> {
            var topics = groups.stream().flatMap(each -> wanted.get(each).stream()).map(TopicPartition::topic);
            var leaders = new HashMap<TopicPartition, Integer>();
            for (var topic : links.metadata(topics.distinct().toList(), false).topics()) {
                for (var each : topic.partitions()) {
                    leaders.put(new TopicPartition(topic.name(), each.partitionIndex()), each.leaderId());
                }
            }
            return groups.stream().collect(Collectors.toMap(it -> it, it -> countDue(it, wanted.get(it), leaders)));
        });
    }

    private CompletableFuture<Map<TopicPartition, DescribeShareGroupOffsetsResponse.Partition>> countDue(
            String group, Collection<TopicPartition> partitions, Map<TopicPartition, Integer> leaders) {
        var byLeader = new TreeMap<Integer, List<TopicPartition>>();
        for (TopicPartition each : new TreeSet<>(partitions)) {
            if (!(leaders.get(each) instanceof Integer leader)) continue;
            if (leader < 0) {
                return CompletableFuture.failedFuture(new Refused(Errors.LEADER_NOT_AVAILABLE, each.toString(), null));
            }
            byLeader.computeIfAbsent(leader, _ -> new ArrayList<>()).add(each);
        }
        var asked = byLeader.entrySet().stream().map(each ->
                describeRequest(List.of(row(group, each.getValue(), false).withCountDue(true))).sendTo(each.getKey()))
                .toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new)).thenApply(_ -> {
            var rows = new TreeMap<TopicPartition, DescribeShareGroupOffsetsResponse.Partition>();
            asked.stream().flatMap(each -> each.join().stream())
                    .flatMap(each -> each.topics().stream()).forEach(topic -> topic.partitions().forEach(row ->
                            rows.put(new TopicPartition(topic.topicName(), row.partitionIndex()), row)));
            return rows;
        });
    }

    public SortedMap<TopicPartition, Refused> alter(String group, Map<TopicPartition, Long> starts) {
        return alter(Map.of(group, starts)).await().get(group);
    }

    /// Resets the start offsets of groups that have no members. The state of single records is discarded.
    ///
    /// @return the error of each partition that failed
    public BulkCall<String, SortedMap<TopicPartition, Refused>> alter(
            Map<String, ? extends Map<TopicPartition, Long>> starts) {
        var states = new LinkedHashMap<String, Map<TopicPartition, AlterShareGroupOffsetsRequest.Partition>>();
        starts.forEach((group, its) -> {
            var rows = new TreeMap<TopicPartition, AlterShareGroupOffsetsRequest.Partition>();
            its.forEach((each, start) ->
                    rows.put(each, new AlterShareGroupOffsetsRequest.Partition(each.partition(), start)));
            states.put(group, rows);
        });
        return alterStates(states);
    }

    /// As [#alter(Map)], with states that [#states] has returned. That takes `Alter` on the cluster.
    public BulkCall<String, SortedMap<TopicPartition, Refused>> alterStates(
            Map<String, ? extends Map<TopicPartition, AlterShareGroupOffsetsRequest.Partition>> states) {
        return CoordinatorRound.toGroups(links, states.keySet(), to -> to.forEachKey(group -> {
            Map<TopicPartition, AlterShareGroupOffsetsRequest.Partition> rows = states.get(group);
            var topics = TopicRows.of(rows.keySet(), rows::get, AlterShareGroupOffsetsRequest.Topic::new);
            return to.ask(new AlterShareGroupOffsetsRequest(group, topics), AlterShareGroupOffsetsResponse.class);
        })).map(AdminShareOffsets::refusals);
    }

    private static SortedMap<TopicPartition, Refused> refusals(String group, AlterShareGroupOffsetsResponse answer) {
        NotReady.checkCoordinator(answer.errorCode(), "group " + group, answer.errorMessage());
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

    /// Deletes the offsets of these topics from a group that has no members.
    ///
    /// @return the error of each topic that failed
    public SortedMap<String, Refused> delete(String group, Collection<String> topics) {
        var request = new DeleteShareGroupOffsetsRequest(
                group, topics.stream().map(DeleteShareGroupOffsetsRequest.Topic::new).toList());
        return CoordinatorRound.toGroup(links, group, AdminRequest.of(links, request,
                DeleteShareGroupOffsetsResponse.class).map(answer -> refusals(group, answer)));
    }

    private static SortedMap<String, Refused> refusals(String group, DeleteShareGroupOffsetsResponse answer) {
        NotReady.checkCoordinator(answer.errorCode(), "group " + group, answer.errorMessage());
        var refusals = new TreeMap<String, Refused>();
        for (var row : answer.responses()) {
            if (row.errorCode() == Errors.NONE) continue;
            refusals.put(row.topicName(), new Refused(row.errorCode(), "topic " + row.topicName(), row.errorMessage()));
        }
        return refusals;
    }
}
