package moldau.client.engine.admin;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.OffsetCommitRequest;
import moldau.wire.message.OffsetCommitResponse;
import moldau.wire.message.OffsetDeleteRequest;
import moldau.wire.message.OffsetDeleteResponse;
import moldau.wire.message.OffsetFetchRequest;
import moldau.wire.message.OffsetFetchResponse;

/// Reads, sets and deletes the committed offsets of groups.
public final class AdminGroupOffsets {
    /// From the next version of OffsetFetch and OffsetCommit on, topics go by id.
    private static final short BY_NAME_MAX = 9;

    private final Links links;

    AdminGroupOffsets(Links links) {
        this.links = links;
    }

    public SortedMap<TopicPartition, Committed> committed(String group) {
        return committed(List.of(group)).await().get(group);
    }

    public BulkCall<String, SortedMap<TopicPartition, Committed>> committed(Collection<String> groups) {
        return fetch(groups, _ -> null, false).map((_, row) -> committed(row));
    }

    /// As [#committed(Collection)], with the negative offsets too, by which KafkaJS marks a reset.
    public BulkCall<String, SortedMap<TopicPartition, Committed>> stored(Collection<String> groups) {
        return fetch(groups, _ -> null, false).map((_, row) -> offsets(row, Long.MIN_VALUE));
    }

    /// Returns a group's committed offsets, and waits for the transactions that are committing them.
    ///
    /// @param partitions null for all that have a committed offset. It does not wait for a partition's very first
    ///     commit then, because brokers report that only for named partitions.
    public SortedMap<TopicPartition, Committed> committedStable(String group, Collection<TopicPartition> partitions) {
        return committedStable(List.of(group), _ -> partitions).await().get(group);
    }

    /// Returns committed offsets, and waits for the transactions that are committing them.
    ///
    /// @param wanted gives a group's partitions, or null for all that have a committed offset
    public BulkCall<String, SortedMap<TopicPartition, Committed>> committedStable(
            Collection<String> groups, Function<String, Collection<TopicPartition>> wanted) {
        return fetch(groups, wanted, true).map((_, group) -> {
            for (var topic : group.topics()) {
                for (var row : topic.partitions()) {
                    if (row.errorCode() == Errors.NONE) continue;
                    var why = new Refused(row.errorCode(), topic.name() + "-" + row.partitionIndex(), null);
                    throw why.code() == Errors.UNSTABLE_OFFSET_COMMIT ? new NotReady(why) : why;
                }
            }
            return committed(group);
        });
    }

    private BulkCall<String, OffsetFetchResponse.Group> fetch(
            Collection<String> groups, Function<String, Collection<TopicPartition>> wanted, boolean isStable) {
        return CoordinatorRound.toGroups(links, groups, to -> BulkCall.byKey(
                to.keys(), to.ask(fetchRequest(to.keys(), wanted, isStable)), OffsetFetchResponse.Group::groupId))
                .map((group, row) -> {
                    NotReady.checkCoordinator(row.errorCode(), "group " + group, null);
                    return row;
                });
    }

    /// Asks a coordinator for all offsets of these groups. Each group has an error code of its own.
    public AdminRequest<List<OffsetFetchResponse.Group>> fetchRequest(List<String> groups) {
        return fetchRequest(groups, _ -> null, false);
    }

    private AdminRequest<List<OffsetFetchResponse.Group>> fetchRequest(
            List<String> groups, Function<String, Collection<TopicPartition>> wanted, boolean isStable) {
        var rows = groups.stream().map(group -> OffsetFetchRequest.Group.DEFAULT.withGroupId(group)
                .withTopics(TopicRows.of(wanted.apply(group), TopicPartition::partition, (topic, indexes) ->
                        OffsetFetchRequest.GroupTopic.DEFAULT.withName(topic).withPartitionIndexes(indexes))));
        var request = OffsetFetchRequest.DEFAULT.withRequireStable(isStable).withGroups(rows.toList());
        return AdminRequest.of(links, request, OffsetFetchResponse.class).upToVersion(BY_NAME_MAX)
                .map(OffsetFetchResponse::groups);
    }

    /// Returns the offsets in a group's part of a response.
    private static SortedMap<TopicPartition, Committed> committed(OffsetFetchResponse.Group group) {
        return offsets(group, 0);
    }

    private static SortedMap<TopicPartition, Committed> offsets(OffsetFetchResponse.Group group, long least) {
        var found = new TreeMap<TopicPartition, Committed>();
        for (var topic : group.topics()) {
            for (var row : topic.partitions()) {
                if (row.errorCode() != Errors.NONE || row.committedOffset() < least) continue;
                found.put(new TopicPartition(topic.name(), row.partitionIndex()), new Committed(
                        row.committedOffset(), row.committedLeaderEpoch(), row.metadata()));
            }
        }
        return found;
    }

    /// Resets the offsets of a group that has no members.
    public void commit(String group, Map<TopicPartition, Long> offsets) {
        commit(Map.of(group, offsets)).await().get(group);
    }

    /// Resets the offsets of groups that have no members. A group fails with the first error of its partitions.
    public BulkCall<String, Void> commit(Map<String, ? extends Map<TopicPartition, Long>> offsets) {
        return commit(offsets, Committed::of);
    }

    /// As [#commit(Map)], for offsets that have metadata.
    public <O> BulkCall<String, Void> commit(
            Map<String, ? extends Map<TopicPartition, O>> offsets, Function<O, Committed> committedOf) {
        return CoordinatorRound.toGroups(links, offsets.keySet(),
                to -> to.forEachKey(group -> to.ask(commitRequest(group, offsets.get(group), committedOf))))
                .checkedBy((_, errors) -> errors.forEach((at, error) -> Refused.check(error, at.toString(), null)));
    }

    /// Resets the offsets of a group that has no members.
    ///
    /// @return the error code of each partition, which is [Errors#NONE] on success
    public SortedMap<TopicPartition, Short> commitEach(String group, Map<TopicPartition, OffsetAndMetadata> offsets) {
        return CoordinatorRound.toGroup(links, group, commitRequest(group, offsets, Committed::of));
    }

    private <O> AdminRequest<SortedMap<TopicPartition, Short>> commitRequest(
            String group, Map<TopicPartition, O> offsets, Function<O, Committed> committedOf) {
        var request = OffsetCommitRequest.DEFAULT.withGroupId(group).withTopics(TopicRows.of(offsets.keySet(),
                each -> row(each, committedOf.apply(offsets.get(each))),
                (topic, rows) -> OffsetCommitRequest.Topic.DEFAULT.withName(topic).withPartitions(rows)));
        return AdminRequest.of(links, request, OffsetCommitResponse.class).upToVersion(BY_NAME_MAX).map(answer ->
                errors(TopicRows.byPartition(answer.topics(), it -> it.name(), it -> it.partitions(),
                        it -> it.partitionIndex()), OffsetCommitResponse.Partition::errorCode));
    }

    private static OffsetCommitRequest.Partition row(TopicPartition partition, Committed next) {
        return OffsetCommitRequest.Partition.DEFAULT.withPartitionIndex(partition.partition())
                .withCommittedOffset(next.offset()).withCommittedLeaderEpoch(next.leaderEpoch())
                .withCommittedMetadata(next.metadata());
    }

    /// Deletes committed offsets.
    ///
    /// @return the error code of each partition, which is [Errors#NONE] on success
    public SortedMap<TopicPartition, Short> delete(String group, Collection<TopicPartition> partitions) {
        var topics = TopicRows.of(
                partitions, each -> new OffsetDeleteRequest.Partition(each.partition()),
                OffsetDeleteRequest.Topic::new);
        var request = AdminRequest.of(links, new OffsetDeleteRequest(group, topics), OffsetDeleteResponse.class);
        return CoordinatorRound.toGroup(links, group, request.map(answer -> {
            NotReady.checkCoordinator(answer.errorCode(), "group " + group, null);
            return errors(TopicRows.byPartition(answer.topics(), it -> it.name(), it -> it.partitions(),
                    it -> it.partitionIndex()), OffsetDeleteResponse.Partition::errorCode);
        }));
    }

    /// @throws NotReady if the coordinator has moved
    private static <R> SortedMap<TopicPartition, Short> errors(Map<TopicPartition, R> rows,
            Function<R, Short> errorOf) {
        var errors = new TreeMap<TopicPartition, Short>();
        rows.forEach((partition, row) -> {
            short error = errorOf.apply(row);
            if (NotReady.isCoordinatorMoving(error)) NotReady.check(error, partition.toString(), null);
            errors.put(partition, error);
        });
        return errors;
    }
}
