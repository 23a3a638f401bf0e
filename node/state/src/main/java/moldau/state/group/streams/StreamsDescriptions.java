package moldau.state.group.streams;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import moldau.state.group.common.Group;
import moldau.state.group.common.Topics;
import moldau.state.streams.GroupTask;
import moldau.state.streams.StickyTasks;
import moldau.state.streams.TaskRoles;
import moldau.state.streams.TopologyLayout;
import moldau.wire.Errors;
import moldau.wire.message.StreamsGroupDescribeResponse;
import moldau.wire.message.StreamsGroupDescribeResponse.KeyValue;
import moldau.wire.message.StreamsGroupDescribeResponse.Tasks;
import moldau.wire.message.StreamsGroupHeartbeatRequest;
import moldau.wire.message.StreamsGroupHeartbeatResponse;
import moldau.wire.message.StreamsGroupHeartbeatResponse.EndpointPartitions;
import moldau.wire.record.StreamsGroupMemberMetadataValue;
import moldau.wire.record.StreamsGroupTopologyValue;

/// Builds the StreamsGroupDescribe response, and the mapping of endpoints to partitions that members receive.
public final class StreamsDescriptions {
    private StreamsDescriptions() {}

    /// Returns the error message for an id that is not a streams group.
    ///
    /// @param found the group of another type that has this id, or null
    static String missing(String id, Group found) {
        return found == null ? "Group " + id + " not found." : "Group " + id + " is not a streams group.";
    }

    /// @param found null if there is no group of that id
    public static StreamsGroupDescribeResponse.Group describe(String id, Group found, Topics topics) {
        var answer = StreamsGroupDescribeResponse.Group.DEFAULT.withGroupId(id);
        if (!(found instanceof StreamsGroup group)) {
            return answer.withErrorCode(Errors.GROUP_ID_NOT_FOUND).withErrorMessage(missing(id, found));
        }
        TopologyLayout layout = group.layout(topics);
        var subtopologies = group.topology().subtopologies().stream()
                .sorted(Comparator.comparing(StreamsGroupTopologyValue.Subtopology::subtopologyId))
                .map(each -> new StreamsGroupDescribeResponse.Subtopology(each.subtopologyId(),
                        each.sourceTopics().stream().sorted().toList(),
                        each.repartitionSinkTopics().stream().sorted().toList(),
                        internal(each.stateChangelogTopics(), layout),
                        internal(each.repartitionSourceTopics(), layout)))
                .toList();
        return answer.withGroupState(group.stateText())
                .withGroupEpoch(group.epoch())
                .withAssignmentEpoch(group.targetEpoch())
                .withAssignorName(StickyTasks.NAME)
                .withTopology(new StreamsGroupDescribeResponse.Topology(group.topology().epoch(), subtopologies))
                .withMembers(group.members().keySet().stream().map(each -> member(group, each)).toList());
    }

    private static List<StreamsGroupDescribeResponse.TopicInfo> internal(
            List<StreamsGroupTopologyValue.TopicInfo> topics, TopologyLayout layout) {
        return topics.stream().sorted(Comparator.comparing(StreamsGroupTopologyValue.TopicInfo::name))
                .map(each -> new StreamsGroupDescribeResponse.TopicInfo(each.name(),
                        layout.partitions().getOrDefault(each.name(), each.partitions()), each.replicationFactor(),
                        each.topicConfigs().stream().map(it -> new KeyValue(it.key(), it.value())).toList()))
                .toList();
    }

    private static StreamsGroupDescribeResponse.Member member(StreamsGroup group, String id) {
        StreamsGroupMemberMetadataValue it = group.members().get(id);
        var endpoint = it.userEndpoint() == null ? null
                : new StreamsGroupDescribeResponse.Endpoint(it.userEndpoint().host(), it.userEndpoint().port());
        return new StreamsGroupDescribeResponse.Member(id, group.standing(id).epoch(), it.instanceId(), it.rackId(),
                it.clientId(), it.clientHost(), it.topologyEpoch(), it.processId(), endpoint,
                it.clientTags().stream().map(each -> new KeyValue(each.key(), each.value())).toList(),
                offsets(group.presence(id).offsets), offsets(group.presence(id).endOffsets),
                assignment(group.standing(id).assigned()), assignment(group.target(id)), false);
    }

    private static List<StreamsGroupDescribeResponse.TaskOffset> offsets(
            List<StreamsGroupHeartbeatRequest.TaskOffset> told) {
        return told.stream().map(each ->
                new StreamsGroupDescribeResponse.TaskOffset(each.subtopologyId(), each.partition(), each.offset()))
                .toList();
    }

    private static StreamsGroupDescribeResponse.Assignment assignment(TaskRoles tasks) {
        return new StreamsGroupDescribeResponse.Assignment(GroupTask.rows(tasks.active(), Tasks::new),
                GroupTask.rows(tasks.standby(), Tasks::new), GroupTask.rows(tasks.warmup(), Tasks::new));
    }

    /// One row for each endpoint, with the inputs of the tasks of all members that have it.
    static List<EndpointPartitions> endpoints(StreamsGroup group, TopologyLayout layout) {
        var tasks = new TreeMap<StreamsGroupMemberMetadataValue.Endpoint, TaskRoles>(
                Comparator.comparing(StreamsGroupMemberMetadataValue.Endpoint::host).thenComparing(it -> it.port()));
        group.members().forEach((id, member) -> {
            if (member.userEndpoint() == null) return;
            TaskRoles there = tasks.computeIfAbsent(
                    member.userEndpoint(), _ -> new TaskRoles(new HashSet<>(), new HashSet<>(), Set.of()));
            TaskRoles assigned = group.standing(id).assigned();
            there.active().addAll(assigned.active());
            there.standby().addAll(assigned.standby());
            there.standby().addAll(assigned.warmup());
        });
        var rows = new ArrayList<EndpointPartitions>();
        tasks.forEach((at, there) -> rows.add(new EndpointPartitions(
                new StreamsGroupHeartbeatResponse.Endpoint(at.host(), at.port()),
                inputs(layout, there.active()), inputs(layout, there.standby()))));
        return rows;
    }

    private static List<StreamsGroupHeartbeatResponse.TopicPartition> inputs(
            TopologyLayout layout, Set<GroupTask> tasks) {
        return layout.inputs(tasks).entrySet().stream()
                .map(each -> new StreamsGroupHeartbeatResponse.TopicPartition(each.getKey(), each.getValue())).toList();
    }

    /// Returns a positive hash of the endpoint mapping. `List.hashCode` is too weak: it often stays the same when a
    /// partition moves from one endpoint to the next.
    static int digest(List<EndpointPartitions> endpoints) {
        HashStream64 digest = Hashing.xxh3_64().hashStream();
        for (EndpointPartitions each : endpoints) {
            digest.putString(each.userEndpoint().host()).putInt(each.userEndpoint().port());
            for (var role : List.of(each.activePartitions(), each.standbyPartitions())) {
                digest.putInt(role.size());
                for (var topic : role) {
                    digest.putString(topic.topic()).putInt(topic.partitions().size());
                    for (int partition : topic.partitions()) digest.putInt(partition);
                }
            }
        }
        return Math.max(1, digest.getAsInt() >>> 1);
    }
}
