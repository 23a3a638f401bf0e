package moldau.client.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import moldau.client.GroupDescription;
import moldau.client.Groups;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.common.ClassicGroupState;
import moldau.client.common.KafkaFuture;
import moldau.client.common.Node;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.LeaveGroupRequest;
import moldau.wire.message.StreamsGroupDescribeRequest;
import moldau.wire.message.StreamsGroupDescribeResponse;

/// Implements the calls of [Admin] for groups and their committed offsets.
final class GroupCalls {
    /// The reason in a LeaveGroup request is truncated to this many characters.
    private static final int REASON_MAX = 255;

    private final moldau.client.Admin engine;
    private final CallRunner runner;

    GroupCalls(moldau.client.Admin engine, CallRunner runner) {
        this.engine = engine;
        this.runner = runner;
    }

    ListGroupsResult listGroups(ListGroupsOptions options) {
        return new ListGroupsResult(runner.later(options, () -> {
            var found = new ArrayList<GroupListing>();
            var groups = engine.groups().list(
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
        return new DescribeConsumerGroupsResult(runner.one(options, groupIds, group -> {
            Groups.Described found = engine.groups().describe(group, options.includeAuthorizedOperations());
            return GroupViews.description(found.group(), coordinator(group), TopicViews.operations(found.operations()));
        }));
    }

    DescribeClassicGroupsResult describeClassicGroups(
            Collection<String> groupIds, DescribeClassicGroupsOptions options) {
        return new DescribeClassicGroupsResult(runner.one(options, groupIds, group -> {
            Groups.Described found = engine.groups().describeClassic(group, options.includeAuthorizedOperations());
            GroupDescription it = found.group();
            return new ClassicGroupDescription(group, it.protocolType(), it.assignor(), GroupViews.members(it),
                    ClassicGroupState.parse(it.state()), coordinator(group), TopicViews.operations(found.operations()));
        }));
    }

    DescribeStreamsGroupsResult describeStreamsGroups(
            Collection<String> groupIds, DescribeStreamsGroupsOptions options) {
        return new DescribeStreamsGroupsResult(runner.one(options, groupIds, group -> {
            var request = new StreamsGroupDescribeRequest(
                    List.of(group), options.includeAuthorizedOperations(), options.includeTopologyDescription());
            Links links = engine.links();
            var found = ((StreamsGroupDescribeResponse) links.await(links.ask(links.coordinator(group), request)))
                    .groups().getFirst();
            Refused.check(found.errorCode(), "group " + group, found.errorMessage());
            return StreamsGroupViews.description(found, coordinator(group));
        }));
    }

    private Node coordinator(String group) {
        var at = engine.groups().coordinator(group);
        return new Node(at.nodeId(), at.host(), at.port());
    }

    RemoveMembersFromConsumerGroupResult removeMembersFromConsumerGroup(
            String groupId, RemoveMembersFromConsumerGroupOptions options) {
        String given = options.reason();
        String reason = given == null || given.isEmpty() ? "an administrator has removed it"
                : given.substring(0, Math.min(given.length(), REASON_MAX));
        if (options.removeAll()) {
            return new RemoveMembersFromConsumerGroupResult(runner.done(options, () -> remove(groupId,
                    engine.groups().describe(groupId,
                            false).group().members().stream().map(each -> each.instance().isEmpty()
                            ? new LeaveGroupRequest.Member(each.id(), null, reason)
                            : new LeaveGroupRequest.Member("", each.instance(), reason)).toList())), Map.of());
        }
        Map<MemberToRemove, KafkaFuture<Void>> named = runner.one(options, options.members(), member ->
                remove(groupId, List.of(new LeaveGroupRequest.Member("", member.groupInstanceId(), reason))));
        return new RemoveMembersFromConsumerGroupResult(Answers.all(named), named);
    }

    private Void remove(String group, List<LeaveGroupRequest.Member> members) {
        if (members.isEmpty()) return null;
        for (var each : engine.groups().leave(group, members)) {
            Refused.check(each.errorCode(),
                    "member " + Objects.requireNonNullElse(each.groupInstanceId(), each.memberId()), null);
        }
        return null;
    }

    ListConsumerGroupOffsetsResult listConsumerGroupOffsets(
            Map<String, ListConsumerGroupOffsetsSpec> groupSpecs, ListConsumerGroupOffsetsOptions options) {
        return new ListConsumerGroupOffsetsResult(runner.one(options, groupSpecs, (group, spec) ->
                committed(group, options.requireStable(), spec.topicPartitions())));
    }

    ListStreamsGroupOffsetsResult listStreamsGroupOffsets(
            Map<String, ListStreamsGroupOffsetsSpec> groupSpecs, ListStreamsGroupOffsetsOptions options) {
        return new ListStreamsGroupOffsetsResult(runner.one(options, groupSpecs, (group, spec) ->
                committed(group, options.requireStable(), spec.topicPartitions())));
    }

    private Map<TopicPartition, OffsetAndMetadata> committed(
            String group, boolean isStable, Collection<TopicPartition> wanted) {
        return GroupViews.offsets(
                isStable ? engine.groups().committedStable(group, wanted) : engine.groups().committed(group), wanted);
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
                () -> engine.groups().commitOffsets(group, offsets), GroupCalls::done);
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
                () -> engine.groups().deleteOffsets(group, partitions), GroupCalls::done);
    }

    private static Void done(Map<TopicPartition, Short> codes, TopicPartition partition) {
        Refused.check(codes.getOrDefault(partition, Errors.UNKNOWN_TOPIC_OR_PARTITION), partition.toString(), null);
        return null;
    }

    DeleteConsumerGroupsResult deleteConsumerGroups(
            Collection<String> groupIds, DeleteConsumerGroupsOptions options) {
        return new DeleteConsumerGroupsResult(delete(groupIds, options));
    }

    DeleteStreamsGroupsResult deleteStreamsGroups(
            Collection<String> groupIds, DeleteStreamsGroupsOptions options) {
        return new DeleteStreamsGroupsResult(delete(groupIds, options));
    }

    private Map<String, KafkaFuture<Void>> delete(Collection<String> groups, AbstractOptions<?> options) {
        return runner.one(options, groups, group -> {
            engine.groups().delete(group);
            return null;
        });
    }
}
