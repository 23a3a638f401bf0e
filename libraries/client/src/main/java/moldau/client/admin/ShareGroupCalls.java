package moldau.client.admin;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.common.GroupState;
import moldau.client.engine.admin.AdminGroups;
import moldau.client.engine.admin.AdminShareOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.GroupConversion;

/// The calls of [Admin] about share groups.
final class ShareGroupCalls {
    private final AdminGroups bulk;
    private final AdminShareOffsets shareOffsets;
    private final CallRunner runner;

    ShareGroupCalls(ClusterAdmin engine, CallRunner runner) {
        this.bulk = engine.groups();
        this.shareOffsets = engine.shareOffsets();
        this.runner = runner;
    }

    DescribeShareGroupsResult describeShareGroups(Collection<String> groupIds, DescribeShareGroupsOptions options) {
        var call = bulk.describeShare(groupIds, options.includeAuthorizedOperations());
        return new DescribeShareGroupsResult(runner.bulk(options, call.map((group, described) -> {
            var found = described.value();
            List<ShareMemberDescription> members = found.members().stream()
                    .map(each -> new ShareMemberDescription(each.memberId(), Optional.ofNullable(each.rackId()),
                            each.clientId(), each.clientHost(),
                            new ShareMemberAssignment(GroupConversion.assigned(each)), each.memberEpoch()))
                    .toList();
            return new ShareGroupDescription(group, members, GroupState.parse(found.groupState()),
                    described.coordinator(), found.groupEpoch(), found.assignmentEpoch(),
                    TopicViews.operations(found.authorizedOperations()));
        })));
    }

    ListShareGroupOffsetsResult listShareGroupOffsets(
            Map<String, ListShareGroupOffsetsSpec> groupSpecs, ListShareGroupOffsetsOptions options) {
        var specs = new LinkedHashMap<>(groupSpecs);
        var call = shareOffsets.offsets(specs.keySet(), group -> specs.get(group).topicPartitions());
        return new ListShareGroupOffsetsResult(runner.bulk(options, call.map((_, offsets) -> {
            var found = new HashMap<TopicPartition, SharePartitionOffsetInfo>();
            offsets.forEach((partition, it) ->
                    found.put(partition, it.start() < 0 ? null : new SharePartitionOffsetInfo(it.start(),
                            Optional.of(it.leaderEpoch()).filter(epoch -> epoch >= 0),
                            Optional.of(it.lag()).filter(lag -> lag >= 0))));
            return found;
        })));
    }

    AlterShareGroupOffsetsResult alterShareGroupOffsets(
            String groupId, Map<TopicPartition, Long> offsets, AlterShareGroupOffsetsOptions options) {
        Map<TopicPartition, Long> starts = Map.copyOf(offsets);
        return new AlterShareGroupOffsetsResult(runner.each(
                options, starts.keySet(), () -> shareOffsets.alter(groupId, starts), ShareGroupCalls::done));
    }

    DeleteShareGroupOffsetsResult deleteShareGroupOffsets(
            String groupId, Set<String> topics, DeleteShareGroupOffsetsOptions options) {
        Set<String> names = Set.copyOf(topics);
        return new DeleteShareGroupOffsetsResult(runner.each(
                options, names, () -> shareOffsets.delete(groupId, names), ShareGroupCalls::done));
    }

    private static <K> Void done(Map<K, Refused> refusals, K key) {
        if (refusals.containsKey(key)) throw refusals.get(key);
        return null;
    }

    DeleteShareGroupsResult deleteShareGroups(Collection<String> groupIds, DeleteShareGroupsOptions options) {
        return new DeleteShareGroupsResult(runner.bulk(options, bulk.delete(groupIds)));
    }
}
