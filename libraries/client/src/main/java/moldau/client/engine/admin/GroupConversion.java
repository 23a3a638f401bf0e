package moldau.client.engine.admin;

import static moldau.client.engine.admin.GroupDescription.UNKNOWN;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import moldau.base.fault.Malformed;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.GroupDescription.Member;
import moldau.client.engine.admin.GroupDescription.Speaks;
import moldau.client.engine.admin.GroupDescription.Type;
import moldau.client.engine.admin.Participants.Participant;
import moldau.client.engine.group.GroupBytes;
import moldau.wire.message.ConsumerGroupDescribeResponse;
import moldau.wire.message.DescribeGroupsResponse;
import moldau.wire.message.ShareGroupDescribeResponse;

/// Converts the descriptions of groups in coordinators' responses.
public final class GroupConversion {
    private GroupConversion() {}

    /// @throws Malformed if the members are not consumers
    public static Participants participants(DescribeGroupsResponse.Group group) {
        var all = new ArrayList<Participant>();
        for (var each : group.members()) {
            if (each.memberMetadata().length == 0) continue;
            all.add(new Participant(each.clientId(), each.clientHost(), GroupBytes.subscription(
                    each.memberId(), each.groupInstanceId(), each.memberMetadata()),
                    GroupBytes.assignment(each.memberAssignment())));
        }
        return new Participants(group.groupState(), group.protocolData(), List.copyOf(all));
    }

    public static GroupDescription of(DescribeGroupsResponse.Group group) {
        var members = new ArrayList<Member>();
        for (var each : group.members()) {
            members.add(new Member(each.memberId(), orEmpty(each.groupInstanceId()), "", each.clientId(),
                    each.clientHost(), Speaks.CLASSIC, UNKNOWN, subscribed(group, each), "", assigned(each),
                    List.of()));
        }
        return new GroupDescription(group.groupId(), Type.CLASSIC, group.protocolType(), group.groupState(),
                group.protocolData(), UNKNOWN, UNKNOWN, List.copyOf(members));
    }

    public static GroupDescription of(ConsumerGroupDescribeResponse.Group group) {
        var members = new ArrayList<Member>();
        for (var each : group.members()) {
            members.add(new Member(each.memberId(), orEmpty(each.instanceId()), orEmpty(each.rackId()),
                    each.clientId(), each.clientHost(), speaks(each.memberType()), each.memberEpoch(),
                    List.copyOf(each.subscribedTopicNames()), orEmpty(each.subscribedTopicRegex()),
                    partitions(each.assignment()), partitions(each.targetAssignment())));
        }
        return new GroupDescription(group.groupId(), Type.CONSUMER, "consumer", group.groupState(),
                group.assignorName(), group.groupEpoch(), group.assignmentEpoch(), List.copyOf(members));
    }

    /// Its threads are consumers of what their active tasks read.
    public static GroupDescription of(RunningStreamsGroup running) {
        var group = running.group();
        var members = new ArrayList<Member>();
        for (var each : group.members()) {
            members.add(new Member(each.memberId(), orEmpty(each.instanceId()), orEmpty(each.rackId()),
                    each.clientId(), each.clientHost(), Speaks.UNTOLD, each.memberEpoch(),
                    running.partitions().keySet().stream().sorted().toList(), "",
                    running.inputs(each.assignment()), running.inputs(each.targetAssignment())));
        }
        return new GroupDescription(group.groupId(), Type.CONSUMER, "streams", group.groupState(),
                orEmpty(group.assignorName()), group.groupEpoch(), group.assignmentEpoch(), List.copyOf(members));
    }

    private static String orEmpty(String nullable) {
        return nullable == null ? "" : nullable;
    }

    private static List<String> subscribed(DescribeGroupsResponse.Group group, DescribeGroupsResponse.Member member) {
        if (!group.protocolType().equals("consumer") || member.memberMetadata().length == 0) return List.of();
        try {
            return List.copyOf(GroupBytes.subscription(member.memberId(), null, member.memberMetadata()).topics());
        } catch (Malformed foreign) {
            return List.of();
        }
    }

    /// Nothing where a member's assignment is not Kafka's: groups need not be of consumers.
    private static List<TopicPartition> assigned(DescribeGroupsResponse.Member member) {
        try {
            return GroupBytes.assignment(member.memberAssignment()).partitions();
        } catch (Malformed foreign) {
            return List.of();
        }
    }

    private static Speaks speaks(byte memberType) {
        return switch (memberType) {
            case 0 -> Speaks.CLASSIC;
            case 1 -> Speaks.CONSUMER;
            default -> Speaks.UNTOLD;
        };
    }

    private static List<TopicPartition> partitions(ConsumerGroupDescribeResponse.Assignment assignment) {
        var all = new ArrayList<TopicPartition>();
        for (var topic : assignment.topicPartitions()) {
            for (int each : topic.partitions()) all.add(new TopicPartition(topic.topicName(), each));
        }
        return List.copyOf(all);
    }

    /// Returns the partitions that a member of a share group fetches from.
    public static SortedSet<TopicPartition> assigned(ShareGroupDescribeResponse.Member member) {
        var all = new TreeSet<TopicPartition>();
        for (var topic : member.assignment().topicPartitions()) {
            for (int each : topic.partitions()) all.add(new TopicPartition(topic.topicName(), each));
        }
        return all;
    }
}
