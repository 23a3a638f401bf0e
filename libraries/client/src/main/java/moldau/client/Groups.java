package moldau.client;

import static moldau.client.engine.admin.BulkOffsets.BY_NAME_MAX;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import moldau.base.Endpoint;
import moldau.base.Internal;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.admin.BulkGroups;
import moldau.client.engine.admin.BulkOffsets;
import moldau.client.engine.admin.BulkShareOffsets;
import moldau.client.engine.admin.GroupConversion;
import moldau.client.net.BrokerRole;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.ConsumerGroupDescribeRequest;
import moldau.wire.message.ConsumerGroupDescribeResponse;
import moldau.wire.message.DeleteShareGroupOffsetsResponse;
import moldau.wire.message.DescribeGroupsRequest;
import moldau.wire.message.DescribeGroupsResponse;
import moldau.wire.message.FindCoordinatorResponse;
import moldau.wire.message.LeaveGroupRequest;
import moldau.wire.message.LeaveGroupResponse;
import moldau.wire.message.ListGroupsRequest;
import moldau.wire.message.ListGroupsResponse;
import moldau.wire.message.OffsetCommitRequest;
import moldau.wire.message.OffsetCommitResponse;
import moldau.wire.message.OffsetDeleteRequest;
import moldau.wire.message.OffsetDeleteResponse;
import moldau.wire.message.OffsetFetchRequest;
import moldau.wire.message.OffsetFetchResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.message.StreamsGroupHeartbeatResponse;

/// Administers groups and their offsets. Every method blocks, as in [Admin].
public final class Groups {
    /// Groups whose offsets are asked for in one request.
    private static final int AT_ONCE = 500;

    private final Links links;

    Groups(Links links) {
        this.links = links;
    }

    /// Returns the operations that only share groups have.
    public ShareGroups shares() {
        return new ShareGroups(this, links);
    }

    /// Returns the operations that only streams groups have.
    public StreamsGroups streams() {
        return new StreamsGroups(this, links);
    }

    /// Lists the groups of all brokers, sorted by name.
    ///
    /// @param states the states to include; empty for all
    /// @param types the types to include; empty for all
    /// @hidden Programs should use [moldau.client.admin.Admin].
    @Internal
    public List<ListGroupsResponse.Group> list(List<String> states, List<String> types) {
        var found = new TreeMap<String, ListGroupsResponse.Group>();
        var request = ListGroupsRequest.DEFAULT.withStatesFilter(states).withTypesFilter(types);
        var asked = new LinkedHashMap<Endpoint, CompletableFuture<Response>>();
        for (Endpoint broker : links.brokers()) asked.put(broker, links.ask(broker, request));
        asked.forEach((broker, response) -> {
            var answer = (ListGroupsResponse) links.await(response);
            Refused.check(answer.errorCode(), "groups of " + broker, null);
            for (var each : answer.groups()) found.put(each.groupId(), each);
        });
        return List.copyOf(found.values());
    }

    /// A group with its committed offsets.
    ///
    /// @hidden Programs should use [moldau.client.admin.Admin].
    @Internal
    public record Progress(ListGroupsResponse.Group group, Map<TopicPartition, Committed> committed) {}

    /// Returns the groups that one broker coordinates, with their committed offsets, or with the start offsets of share
    /// groups. It takes a few requests for any number of groups. Groups that are deleted meanwhile are left out.
    ///
    /// @param broker the broker's id
    public List<Progress> progressAt(int broker) {
        Endpoint at = links.broker(broker);
        var listed = (ListGroupsResponse) links.await(links.ask(at, ListGroupsRequest.DEFAULT));
        Refused.check(listed.errorCode(), "groups of " + at, null);
        var all = new ArrayList<Progress>();
        var groups = new ArrayList<ListGroupsResponse.Group>();
        var shared = new LinkedHashMap<String, ListGroupsResponse.Group>();
        for (ListGroupsResponse.Group each : listed.groups()) {
            if (each.groupType().equalsIgnoreCase("share")) shared.put(each.groupId(), each);
            else groups.add(each);
        }
        new BulkShareOffsets(links).starts(shared.keySet()).await().accepted()
                .forEach((name, starts) -> all.add(new Progress(shared.get(name), starts)));
        for (int from = 0; from < groups.size(); from += AT_ONCE) {
            all.addAll(progressOf(at, groups.subList(from, Math.min(groups.size(), from + AT_ONCE))));
        }
        return all;
    }

    private List<Progress> progressOf(Endpoint at, List<ListGroupsResponse.Group> groups) {
        var byName = new TreeMap<String, ListGroupsResponse.Group>();
        var asked = new ArrayList<OffsetFetchRequest.Group>();
        for (ListGroupsResponse.Group each : groups) {
            byName.put(each.groupId(), each);
            asked.add(OffsetFetchRequest.Group.DEFAULT.withGroupId(each.groupId()).withTopics(null));
        }
        var request = OffsetFetchRequest.DEFAULT.withGroups(asked);
        var answer = (OffsetFetchResponse) links.await(links.ask(at, request, BY_NAME_MAX));
        var found = new ArrayList<Progress>();
        for (OffsetFetchResponse.Group each : answer.groups()) {
            if (each.errorCode() != Errors.NONE) continue;
            found.add(new Progress(byName.get(each.groupId()), BulkOffsets.committed(each)));
        }
        return found;
    }

    /// Describes groups that one broker coordinates, by name. Share groups are left out, and so are groups that have
    /// been deleted meanwhile or that the caller may not describe.
    ///
    /// @hidden Programs should use [moldau.client.admin.Admin].
    @Internal
    public Map<String, GroupDescription> describeAt(int broker, List<ListGroupsResponse.Group> groups) {
        Endpoint at = links.broker(broker);
        var found = new TreeMap<String, GroupDescription>();
        for (int from = 0; from < groups.size(); from += AT_ONCE) {
            var byType = new TreeMap<String, List<String>>();
            for (var each : groups.subList(from, Math.min(groups.size(), from + AT_ONCE))) {
                String type = each.groupType().toLowerCase(Locale.ROOT);
                byType.computeIfAbsent(type, _ -> new ArrayList<>()).add(each.groupId());
            }
            byType.forEach((type, names) -> describeAt(at, type, names).forEach(each -> found.put(each.group(), each)));
        }
        return found;
    }

    private Stream<GroupDescription> describeAt(Endpoint at, String type, List<String> names) {
        return switch (type) {
            // Apache Kafka before 3.8 names no type.
            case "classic", "" -> {
                var answer = links.await(links.ask(at, new DescribeGroupsRequest(names, false)));
                yield ((DescribeGroupsResponse) answer).groups().stream()
                        .filter(each -> each.errorCode() == Errors.NONE).map(GroupConversion::of);
            }
            case "consumer" -> {
                var answer = links.await(links.ask(at, new ConsumerGroupDescribeRequest(names, false)));
                yield ((ConsumerGroupDescribeResponse) answer).groups().stream()
                        .filter(each -> each.errorCode() == Errors.NONE).map(GroupConversion::of);
            }
            case "streams" -> new BulkGroups(links).running(names).accepted().values().stream()
                    .map(each -> GroupConversion.of(each.value()));
            default -> Stream.empty();
        };
    }

    /// Finds the broker that coordinates a group.
    ///
    /// @hidden Programs should use [moldau.client.admin.Admin].
    @Internal
    public FindCoordinatorResponse.Coordinator coordinator(String group) {
        return links.coordinatorOf(group);
    }

    /// Describes a classic group, a consumer group or a streams group.
    ///
    /// @throws Refused with `GROUP_ID_NOT_FOUND` if the group does not exist
    public GroupDescription describe(String group) {
        try {
            return describe(group, false).group();
        } catch (Refused refused) {
            if (refused.code() != Errors.GROUP_ID_NOT_FOUND) throw refused;
            try {
                return GroupConversion.of(streams().describe(group));
            } catch (Refused too) {
                throw too.code() == Errors.GROUP_ID_NOT_FOUND || too.code() == Errors.UNSUPPORTED_VERSION
                        ? refused : too;
            }
        }
    }

    /// A group's description, with the caller's permissions.
    ///
    /// @param operations one bit for each permitted operation; `Integer.MIN_VALUE` if they were not requested
    public record Described(GroupDescription group, int operations) {}

    /// Describes a group of consumers. It asks for a consumer group first and then for a classic group, as Apache
    /// Kafka's clients do.
    public Described describe(String group, boolean withOperations) {
        return new BulkGroups(links).describe(List.of(group), withOperations).await().get(group).value();
    }

    /// Describes a classic group, whatever its protocol type.
    public Described describeClassic(String group, boolean withOperations) {
        var found = classic(group, withOperations);
        return new Described(GroupConversion.of(found), found.authorizedOperations());
    }

    /// A member of a classic group, with its subscription and its assignment.
    public record Participant(String clientId, String host, Assignor.Member said, Assignor.Share given) {}

    /// The members of a classic group. There are none unless the group is stable. Their user data has the assignor's
    /// format.
    ///
    /// @param assignor the name of the group's assignor; empty if there are no members
    public record Participants(String state, String assignor, List<Participant> all) {}

    /// Returns the subscriptions and assignments of a classic group's members.
    ///
    /// @throws moldau.base.fault.Malformed if the members are not consumers
    public Participants participants(String group) {
        return GroupConversion.participants(classic(group, false));
    }

    /// Describes a classic group, with the raw metadata of its members.
    ///
    /// @hidden Programs should use [moldau.client.admin.Admin].
    @Internal
    public DescribeGroupsResponse.Group classic(String group, boolean withOperations) {
        return new BulkGroups(links).describeClassic(List.of(group), withOperations).await().get(group).value();
    }

    /// The committed offset of a partition.
    public record Committed(long offset, int leaderEpoch, String metadata) {}

    public Map<TopicPartition, Committed> committed(String group) {
        return new BulkOffsets(links).committed(List.of(group)).await().get(group);
    }

    /// Returns a group's committed offsets, and waits for transactions that are committing offsets. It does not wait
    /// for a partition's very first commit, because brokers report that only for named partitions. For that, use
    /// [#committedStable(String, Collection)].
    public Map<TopicPartition, Committed> committedStable(String group) {
        return committedStable(group, null);
    }

    /// Returns the committed offsets of these partitions, and waits for transactions that are committing them.
    ///
    /// @param partitions null for all partitions that have a committed offset
    public Map<TopicPartition, Committed> committedStable(String group, Collection<TopicPartition> partitions) {
        return new BulkOffsets(links).committedStable(List.of(group), _ -> partitions).await().get(group);
    }

    /// Resets the offsets of a group that has no members.
    public void commit(String group, Map<TopicPartition, Long> offsets) {
        new BulkOffsets(links).commit(Map.of(group, offsets)).await().get(group);
    }

    /// Resets the offsets of a group that has no members, with their metadata.
    ///
    /// @return the error code of each partition, which is [Errors#NONE] on success
    public SortedMap<TopicPartition, Short> commitOffsets(
            String group, Map<TopicPartition, OffsetAndMetadata> offsets) {
        var topics = new ArrayList<OffsetCommitRequest.Topic>();
        offsets.forEach((partition, next) -> topics.add(OffsetCommitRequest.Topic.DEFAULT
                .withName(partition.topic())
                .withPartitions(List.of(OffsetCommitRequest.Partition.DEFAULT
                        .withPartitionIndex(partition.partition())
                        .withCommittedOffset(next.offset())
                        .withCommittedLeaderEpoch(next.leaderEpoch().orElse(-1))
                        .withCommittedMetadata(next.metadata())))));
        var request = OffsetCommitRequest.DEFAULT.withGroupId(group).withTopics(topics);
        var done = new TreeMap<TopicPartition, Short>();
        for (var topic : ask(group, request, BY_NAME_MAX, OffsetCommitResponse.class).topics()) {
            for (var row : topic.partitions()) {
                done.put(new TopicPartition(topic.name(), row.partitionIndex()), row.errorCode());
            }
        }
        return done;
    }

    /// Deletes committed offsets.
    ///
    /// @return the error code of each partition, which is [Errors#NONE] on success
    public SortedMap<TopicPartition, Short> deleteOffsets(String group, Collection<TopicPartition> partitions) {
        var topics = new ArrayList<OffsetDeleteRequest.Topic>();
        for (TopicPartition each : partitions) {
            topics.add(new OffsetDeleteRequest.Topic(each.topic(),
                    List.of(new OffsetDeleteRequest.Partition(each.partition()))));
        }
        var request = new OffsetDeleteRequest(group, topics);
        var answer = ask(group, request, Short.MAX_VALUE, OffsetDeleteResponse.class);
        Refused.check(answer.errorCode(), "group " + group, null);
        var done = new TreeMap<TopicPartition, Short>();
        for (var topic : answer.topics()) {
            for (var row : topic.partitions()) {
                done.put(new TopicPartition(topic.name(), row.partitionIndex()), row.errorCode());
            }
        }
        return done;
    }

    /// Removes members from a classic group or a streams group, so that the group does not wait for their sessions to
    /// expire. Unknown members are ignored.
    public void remove(String group, Collection<String> memberIds) {
        var rows = new ArrayList<LeaveGroupRequest.Member>();
        for (String each : memberIds) {
            rows.add(new LeaveGroupRequest.Member(each, null, "its process has ended"));
        }
        // To LeaveGroup the members of a streams group are all unknown.
        if (leave(group, rows).stream().anyMatch(each -> each.errorCode() != Errors.UNKNOWN_MEMBER_ID)) return;
        try {
            for (String each : memberIds) streams().remove(group, each);
        } catch (Refused refused) {
            if (refused.code() != Errors.UNSUPPORTED_VERSION) throw refused;
        }
    }

    /// Removes members by their member ids, or by the instance ids of static members.
    ///
    /// @return the result for each member
    /// @hidden Programs should use [moldau.client.admin.Admin].
    @Internal
    public List<LeaveGroupResponse.Member> leave(String group, List<LeaveGroupRequest.Member> members) {
        var request = LeaveGroupRequest.DEFAULT.withGroupId(group).withMembers(members);
        var answer = ask(group, request, Short.MAX_VALUE, LeaveGroupResponse.class);
        Refused.check(answer.errorCode(), "group " + group, null);
        return answer.members();
    }

    public void delete(String group) {
        new BulkGroups(links).delete(List.of(group)).await().get(group);
    }

    /// Asks the coordinator, and again where that has moved or has only just begun.
    <A extends Response> A ask(
            String group, Request request, short versionMax, Class<A> type) {
        long beganMs = links.nowMs();
        long deadlineMs = beganMs + links.timeoutMs();
        while (true) {
            Endpoint at = links.coordinator(group);
            A answer;
            try {
                answer = type.cast(links.await(links.ask(BrokerRole.groupCoordinator(at, group), request, versionMax)));
            } catch (Unreachable silent) {
                boolean isOver = silent.isInterruption() || links.nowMs() >= deadlineMs;
                if (isOver || links.coordinator(group).equals(at)) throw silent;
                continue;
            }
            boolean again = BulkGroups.isCoordinatorMoving(error(answer)) && links.nowMs() < deadlineMs;
            if (!again || !links.pauseForNews(beganMs)) return answer;
        }
    }

    /// What a coordinator that does not coordinate answers stands for all that was asked.
    private static short error(Response response) {
        return switch (response) {
            case DeleteShareGroupOffsetsResponse it -> it.errorCode();
            case StreamsGroupHeartbeatResponse it -> it.errorCode();
            case OffsetDeleteResponse it -> it.errorCode();
            case LeaveGroupResponse it -> it.errorCode();
            case OffsetCommitResponse it -> first(it.topics(), topic ->
                    first(topic.partitions(), OffsetCommitResponse.Partition::errorCode));
            default -> Errors.NONE;
        };
    }

    private static <R> short first(List<R> rows, Function<R, Short> error) {
        return rows.isEmpty() ? Errors.NONE : error.apply(rows.getFirst());
    }
}
