package moldau.client.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.common.ClassicGroupState;
import moldau.client.common.KafkaFuture;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.admin.AdminGroups;
import moldau.client.engine.admin.BulkCall;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.GroupConversion;
import moldau.client.engine.admin.GroupDescription;
import moldau.wire.Errors;
import moldau.wire.message.LeaveGroupRequest;
import moldau.wire.message.LeaveGroupResponse;

/// Implements the calls of [Admin] for groups and their committed offsets.
final class GroupCalls {
    /// The reason in a LeaveGroup request is truncated to this many characters.
    private static final int REASON_MAX = 255;

    private final ClusterAdmin engine;
    private final AdminGroups bulk;
    private final CallRunner runner;

    GroupCalls(ClusterAdmin engine, CallRunner runner) {
        this.engine = engine;
        this.bulk = engine.groups();
        this.runner = runner;
    }

    ListGroupsResult listGroups(ListGroupsOptions options) {
        return new ListGroupsResult(runner.later(options, () -> {
            var found = new ArrayList<GroupListing>();
            var groups = bulk.list(
                    texts(options.groupStates()), texts(options.types()));
            for (var each : groups) {
                boolean isWanted = options.protocolTypes().isEmpty()
                        || options.protocolTypes().contains(each.protocolType());
                if (isWanted) found.add(GroupViews.listing(each));
            }
            return found;
        }));
    }

    private static List<String> texts(Set<?> values) {
        return values.stream().map(Object::toString).toList();
    }

    ListConsumerGroupsResult listConsumerGroups(ListConsumerGroupsOptions options) {
        var all = ListGroupsOptions.forConsumerGroups().inGroupStates(options.groupStates())
                .timeoutMs(options.timeoutMs());
        if (!options.types().isEmpty()) all.withTypes(options.types());
        return new ListConsumerGroupsResult(listGroups(all).all().thenApply(groups -> {
            var found = new ArrayList<ConsumerGroupListing>();
            for (GroupListing each : groups) {
                found.add(new ConsumerGroupListing(
                        each.groupId(), each.groupState(), each.type(), each.protocol().isEmpty()));
            }
            return found;
        }));
    }

    DescribeConsumerGroupsResult describeConsumerGroups(
            Collection<String> groupIds, DescribeConsumerGroupsOptions options) {
        var call = bulk.describe(groupIds, options.includeAuthorizedOperations());
        return new DescribeConsumerGroupsResult(runner.bulk(options, call.map((_, it) -> GroupViews.description(
                it.value().group(), it.coordinator(), TopicViews.operations(it.value().operations())))));
    }

    DescribeClassicGroupsResult describeClassicGroups(
            Collection<String> groupIds, DescribeClassicGroupsOptions options) {
        var call = bulk.describeClassic(groupIds, options.includeAuthorizedOperations());
        return new DescribeClassicGroupsResult(runner.bulk(options, call.map((group, found) -> {
            GroupDescription it = GroupConversion.of(found.value());
            return new ClassicGroupDescription(group, it.protocolType(), it.assignor(), GroupViews.members(it),
                    ClassicGroupState.parse(it.state()), found.coordinator(),
                    TopicViews.operations(found.value().authorizedOperations()));
        })));
    }

    DescribeStreamsGroupsResult describeStreamsGroups(
            Collection<String> groupIds, DescribeStreamsGroupsOptions options) {
        var call = bulk.describeStreams(
                groupIds, options.includeAuthorizedOperations(), options.includeTopologyDescription());
        return new DescribeStreamsGroupsResult(runner.bulk(options, call
                .map((_, it) -> StreamsGroupViews.description(it.value(), it.coordinator()))));
    }

    RemoveMembersFromConsumerGroupResult removeMembersFromConsumerGroup(
            String groupId, RemoveMembersFromConsumerGroupOptions options) {
        String given = options.reason();
        String reason = given == null || given.isEmpty() ? "an administrator has removed it"
                : given.substring(0, Math.min(given.length(), REASON_MAX));
        if (options.removeAll()) {
            return new RemoveMembersFromConsumerGroupResult(runner.done(options, () -> remove(groupId,
                    bulk.describe(groupId, false).group().members().stream().map(each -> each.instance().isEmpty()
                            ? new LeaveGroupRequest.Member(each.id(), null, reason)
                            : new LeaveGroupRequest.Member("", each.instance(), reason)).toList())), Map.of());
        }
        var members = options.members().stream()
                .map(each -> new LeaveGroupRequest.Member("", each.groupInstanceId(), reason)).toList();
        Map<MemberToRemove, KafkaFuture<Void>> named = runner.each(
                options, options.members(), () -> bulk.leave(groupId, members), GroupCalls::removed);
        return new RemoveMembersFromConsumerGroupResult(Answers.all(named), named);
    }

    private static Void removed(List<LeaveGroupResponse.Member> rows, MemberToRemove member) {
        short error = rows.stream().filter(each -> Objects.equals(each.groupInstanceId(), member.groupInstanceId()))
                .map(LeaveGroupResponse.Member::errorCode).findFirst().orElse(Errors.UNKNOWN_MEMBER_ID);
        Refused.check(error, "member " + member.groupInstanceId(), null);
        return null;
    }

    private Void remove(String group, List<LeaveGroupRequest.Member> members) {
        if (members.isEmpty()) return null;
        for (var each : bulk.leave(group, members)) {
            Refused.check(each.errorCode(),
                    "member " + Objects.requireNonNullElse(each.groupInstanceId(), each.memberId()), null);
        }
        return null;
    }

    ListConsumerGroupOffsetsResult listConsumerGroupOffsets(
            Map<String, ListConsumerGroupOffsetsSpec> groupSpecs, ListConsumerGroupOffsetsOptions options) {
        return new ListConsumerGroupOffsetsResult(runner.bulk(options,
                committed(groupSpecs, spec -> spec.topicPartitions(), options.requireStable())));
    }

    ListStreamsGroupOffsetsResult listStreamsGroupOffsets(
            Map<String, ListStreamsGroupOffsetsSpec> groupSpecs, ListStreamsGroupOffsetsOptions options) {
        return new ListStreamsGroupOffsetsResult(runner.bulk(options,
                committed(groupSpecs, spec -> spec.topicPartitions(), options.requireStable())));
    }

    private <S> BulkCall<String, Map<TopicPartition, OffsetAndMetadata>> committed(
            Map<String, S> specs, Function<S, Collection<TopicPartition>> partitions, boolean isStable) {
        var wanted = new LinkedHashMap<String, Collection<TopicPartition>>();
        specs.forEach((group, spec) -> wanted.put(group, partitions.apply(spec)));
        var offsets = engine.groupOffsets();
        return (isStable ? offsets.committedStable(wanted.keySet(), wanted::get) : offsets.committed(wanted.keySet()))
                .map((group, found) -> GroupViews.offsets(found, wanted.get(group)));
    }

    AlterConsumerGroupOffsetsResult alterConsumerGroupOffsets(
            String groupId, Map<TopicPartition, OffsetAndMetadata> offsets, AlterConsumerGroupOffsetsOptions options) {
        return new AlterConsumerGroupOffsetsResult(commit(groupId, Map.copyOf(offsets), options));
    }

    AlterStreamsGroupOffsetsResult alterStreamsGroupOffsets(
            String groupId, Map<TopicPartition, OffsetAndMetadata> offsets, AlterStreamsGroupOffsetsOptions options) {
        return new AlterStreamsGroupOffsetsResult(commit(groupId, Map.copyOf(offsets), options));
    }

    private Map<TopicPartition, KafkaFuture<Void>> commit(
            String group, Map<TopicPartition, OffsetAndMetadata> offsets, AbstractOptions<?> options) {
        return runner.each(options, Set.of(group), offsets.keySet(),
                () -> engine.groupOffsets().commitEach(group, offsets), GroupCalls::done);
    }

    DeleteConsumerGroupOffsetsResult deleteConsumerGroupOffsets(
            String groupId, Set<TopicPartition> partitions, DeleteConsumerGroupOffsetsOptions options) {
        return new DeleteConsumerGroupOffsetsResult(forget(groupId, Set.copyOf(partitions), options));
    }

    DeleteStreamsGroupOffsetsResult deleteStreamsGroupOffsets(
            String groupId, Set<TopicPartition> partitions, DeleteStreamsGroupOffsetsOptions options) {
        return new DeleteStreamsGroupOffsetsResult(forget(groupId, Set.copyOf(partitions), options));
    }

    private Map<TopicPartition, KafkaFuture<Void>> forget(
            String group, Set<TopicPartition> partitions, AbstractOptions<?> options) {
        return runner.each(options, Set.of(group), partitions,
                () -> engine.groupOffsets().delete(group, partitions), GroupCalls::done);
    }

    private static Void done(Map<TopicPartition, Short> codes, TopicPartition partition) {
        Refused.check(codes.getOrDefault(partition, Errors.UNKNOWN_TOPIC_OR_PARTITION), partition.toString(), null);
        return null;
    }

    DeleteConsumerGroupsResult deleteConsumerGroups(
            Collection<String> groupIds, DeleteConsumerGroupsOptions options) {
        return new DeleteConsumerGroupsResult(runner.bulk(options, bulk.delete(groupIds)));
    }

    DeleteStreamsGroupsResult deleteStreamsGroups(
            Collection<String> groupIds, DeleteStreamsGroupsOptions options) {
        return new DeleteStreamsGroupsResult(runner.bulk(options, bulk.delete(groupIds)));
    }
}
