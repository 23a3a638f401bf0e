package moldau.client.admin;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import moldau.client.admin.StreamsGroupMemberAssignment.TaskIds;
import moldau.client.admin.StreamsGroupMemberDescription.TaskOffset;
import moldau.client.admin.StreamsGroupSubtopologyDescription.TopicInfo;
import moldau.client.common.GroupState;
import moldau.client.common.Node;
import moldau.wire.message.StreamsGroupDescribeResponse;

/// Converts a StreamsGroupDescribe response to the admin API's classes.
final class StreamsGroupViews {
    private static final byte SOURCE = 1;
    private static final byte SINK = 3;

    private StreamsGroupViews() {}

    static StreamsGroupDescription description(StreamsGroupDescribeResponse.Group group, Node coordinator) {
        var topology = group.topology();
        var parts = new ArrayList<StreamsGroupSubtopologyDescription>();
        if (topology != null && topology.subtopologies() != null) {
            for (var each : topology.subtopologies()) {
                parts.add(new StreamsGroupSubtopologyDescription(each.subtopologyId(), each.sourceTopics(),
                        each.repartitionSinkTopics(), topics(each.stateChangelogTopics()),
                        topics(each.repartitionSourceTopics())));
            }
        }
        return new StreamsGroupDescription(group.groupId(), group.groupEpoch(), group.assignmentEpoch(),
                topology == null ? -1 : topology.epoch(), parts,
                group.members().stream().map(StreamsGroupViews::member).toList(), GroupState.parse(group.groupState()),
                coordinator, TopicViews.operations(group.authorizedOperations()),
                Optional.ofNullable(group.topologyDescription()).map(StreamsGroupViews::topology),
                StreamsGroupTopologyDescriptionStatus.forId(group.topologyDescriptionStatus()),
                Optional.ofNullable(group.assignorName()));
    }

    private static Map<String, TopicInfo> topics(List<StreamsGroupDescribeResponse.TopicInfo> topics) {
        var found = new TreeMap<String, TopicInfo>();
        for (var each : topics) {
            found.put(each.name(), new TopicInfo(each.partitions(), each.replicationFactor(),
                    map(each.topicConfigs())));
        }
        return found;
    }

    private static Map<String, String> map(List<StreamsGroupDescribeResponse.KeyValue> pairs) {
        var found = new TreeMap<String, String>();
        for (var each : pairs) found.put(each.key(), each.value());
        return found;
    }

    private static StreamsGroupMemberDescription member(StreamsGroupDescribeResponse.Member member) {
        return new StreamsGroupMemberDescription(member.memberId(), member.memberEpoch(),
                Optional.ofNullable(member.instanceId()), Optional.ofNullable(member.rackId()), member.clientId(),
                member.clientHost(), member.topologyEpoch(), member.processId(),
                Optional.ofNullable(member.userEndpoint())
                        .map(at -> new StreamsGroupMemberDescription.Endpoint(at.host(), at.port())),
                map(member.clientTags()), offsets(member.taskOffsets()), offsets(member.taskEndOffsets()),
                assignment(member.assignment()), assignment(member.targetAssignment()), member.isClassic());
    }

    private static List<TaskOffset> offsets(List<StreamsGroupDescribeResponse.TaskOffset> offsets) {
        return offsets.stream().map(it -> new TaskOffset(it.subtopologyId(), it.partition(), it.offset())).toList();
    }

    private static StreamsGroupMemberAssignment assignment(StreamsGroupDescribeResponse.Assignment given) {
        return new StreamsGroupMemberAssignment(
                tasks(given.activeTasks()), tasks(given.standbyTasks()), tasks(given.warmupTasks()));
    }

    private static List<TaskIds> tasks(List<StreamsGroupDescribeResponse.Tasks> tasks) {
        return tasks.stream().map(each -> new TaskIds(each.subtopologyId(), each.partitions())).toList();
    }

    private static StreamsGroupTopologyDescription topology(StreamsGroupDescribeResponse.TopologyDescription heard) {
        return new StreamsGroupTopologyDescription(
                heard.subtopologies().stream().map(part -> new StreamsGroupTopologyDescription.Subtopology(
                        part.subtopologyId(), nodes(part.nodes()))).toList(),
                heard.globalStores().stream().map(store -> {
                    var both = nodes(List.of(store.source(), store.processor()));
                    return new StreamsGroupTopologyDescription.GlobalStore(
                            (StreamsGroupTopologyDescription.Source) both.getFirst(),
                            (StreamsGroupTopologyDescription.Processor) both.getLast());
                }).toList());
    }

    /// Converts topology nodes. The protocol lists only successors, so the predecessors are derived from them.
    private static List<StreamsGroupTopologyDescription.Node> nodes(
            List<StreamsGroupDescribeResponse.TopologyNode> all) {
        var nodes = new ArrayList<StreamsGroupTopologyDescription.Node>();
        for (var node : all) {
            Set<String> after = Set.copyOf(node.successors());
            Set<String> before = all.stream().filter(other -> other.successors().contains(node.name()))
                    .map(other -> other.name()).collect(Collectors.toSet());
            nodes.add(switch (node.nodeType()) {
                case SOURCE -> new StreamsGroupTopologyDescription.Source(
                        node.name(), Set.copyOf(node.sourceTopics()), after, before);
                case SINK -> new StreamsGroupTopologyDescription.Sink(
                        node.name(), Optional.ofNullable(node.sinkTopic()), after, before);
                default -> new StreamsGroupTopologyDescription.Processor(
                        node.name(), Set.copyOf(node.stores()), after, before);
            });
        }
        return nodes;
    }
}
