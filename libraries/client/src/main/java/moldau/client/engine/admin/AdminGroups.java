package moldau.client.engine.admin;

import static moldau.client.engine.admin.CoordinatorRound.KEYS_PER_REQUEST_MAX;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.common.Node;
import moldau.client.engine.group.StreamsInputs;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.ConsumerGroupDescribeRequest;
import moldau.wire.message.ConsumerGroupDescribeResponse;
import moldau.wire.message.DeleteGroupsRequest;
import moldau.wire.message.DeleteGroupsResponse;
import moldau.wire.message.DescribeGroupsRequest;
import moldau.wire.message.DescribeGroupsResponse;
import moldau.wire.message.LeaveGroupRequest;
import moldau.wire.message.LeaveGroupResponse;
import moldau.wire.message.ListGroupsRequest;
import moldau.wire.message.ListGroupsResponse;
import moldau.wire.message.ShareGroupDescribeRequest;
import moldau.wire.message.ShareGroupDescribeResponse;
import moldau.wire.message.StreamsGroupDescribeRequest;
import moldau.wire.message.StreamsGroupDescribeResponse;
import moldau.wire.message.StreamsGroupHeartbeatRequest;
import moldau.wire.message.StreamsGroupHeartbeatResponse;

/// Lists, describes and deletes groups, and removes their members. [AdminGroupOffsets] and [AdminShareOffsets] are for
/// their offsets.
public final class AdminGroups {
    /// The member epoch with which a member of a streams group leaves.
    private static final int LEAVES = -1;

    private final Links links;

    /// A group's description, with the caller's permissions.
    ///
    /// @param operations one bit for each permitted operation; `Integer.MIN_VALUE` if they were not requested
    public record Described(GroupDescription group, int operations) {}

    AdminGroups(Links links) {
        this.links = links;
    }

    /// Lists the groups of all brokers, sorted by name.
    ///
    /// @param states the states to include; empty for all
    /// @param types the types to include; empty for all
    public List<ListGroupsResponse.Group> list(List<String> states, List<String> types) {
        var found = new TreeMap<String, ListGroupsResponse.Group>();
        for (var listed : listAt(links.brokers(), states, types).values()) {
            listed.forEach(each -> found.put(each.groupId(), each));
        }
        return List.copyOf(found.values());
    }

    /// Asks each of these brokers once for the groups that it coordinates.
    public Map<Endpoint, List<ListGroupsResponse.Group>> listAt(
            Collection<Endpoint> brokers, List<String> states, List<String> types) {
        return listRequest(states, types).toEachAddress(brokers)
                .map((at, answer) -> listed("groups of " + at, answer)).await().all();
    }

    /// Lists the groups that each of these brokers coordinates.
    public BulkCall<Integer, List<ListGroupsResponse.Group>> listAt(Collection<Integer> brokers) {
        return listRequest(List.of(), List.of()).toEach(brokers)
                .map((broker, answer) -> listed("groups of broker " + broker, answer));
    }

    private AdminRequest<ListGroupsResponse> listRequest(List<String> states, List<String> types) {
        var request = ListGroupsRequest.DEFAULT.withStatesFilter(states).withTypesFilter(types);
        return AdminRequest.of(links, request, ListGroupsResponse.class);
    }

    private static List<ListGroupsResponse.Group> listed(String subject, ListGroupsResponse answer) {
        Refused.check(answer.errorCode(), subject, null);
        return answer.groups();
    }

    /// Finds the broker that coordinates a group, once one does.
    public Node coordinator(String group) {
        return CoordinatorRound.toGroups(links, List.of(group),
                to -> to.forEachKey(_ -> CompletableFuture.completedFuture(to.node()))).await().get(group);
    }

    public AdminRequest<Endpoint> coordinatorRequest(String group) {
        return CoordinatorRound.findRequest(links, CoordinatorRound.GROUP, List.of(group)).map(List::getFirst)
                .checked("group " + group, it -> it.errorCode(), it -> it.errorMessage())
                .map(it -> new Endpoint(it.host(), it.port()));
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
                return GroupConversion.of(running(group));
            } catch (Refused too) {
                throw isOfAnotherType(too.code()) ? refused : too;
            }
        }
    }

    /// Describes a group of consumers.
    public Described describe(String group, boolean withOperations) {
        return describe(List.of(group), withOperations).await().get(group).value();
    }

    /// Describes groups of consumers. It asks for consumer groups first, and then for the others as classic groups, as
    /// Apache Kafka's clients do.
    public BulkCall<String, Coordinated<Described>> describe(Collection<String> groups, boolean withOperations) {
        return CoordinatorRound.toGroups(links, groups, to -> {
            var rows = to.ask(consumerRequest(to.keys(), withOperations))
                    .exceptionallyCompose(why -> BulkCall.unwrapped(why) instanceof Refused it
                            && isOfAnotherType(it.code())
                            ? CompletableFuture.completedFuture(List.of()) : CompletableFuture.failedFuture(why));
            var consumers = rows.thenApply(all -> all.stream().filter(each -> !isOfAnotherType(each.errorCode()))
                    .collect(Collectors.toMap(each -> each.groupId(), each -> each)));
            var classics = BulkCall.byKey(to.keys(), consumers.thenCompose(found -> classicRows(to,
                    to.keys().stream().filter(each -> !found.containsKey(each)).toList(), withOperations)),
                    DescribeGroupsResponse.Group::groupId);
            return to.forEachKey(group -> consumers.thenCompose(found -> found.containsKey(group)
                            ? CompletableFuture.completedFuture(described(found.get(group)))
                            : classics.get(group).thenApply(AdminGroups::described))
                    .thenApply(it -> new Coordinated<>(to.node(), it)));
        });
    }

    private static boolean isOfAnotherType(short error) {
        return error == Errors.GROUP_ID_NOT_FOUND || error == Errors.UNSUPPORTED_VERSION;
    }

    private static Described described(ConsumerGroupDescribeResponse.Group row) {
        NotReady.checkCoordinator(row.errorCode(), "group " + row.groupId(), row.errorMessage());
        return new Described(GroupConversion.of(row), row.authorizedOperations());
    }

    private static Described described(DescribeGroupsResponse.Group row) {
        NotReady.checkCoordinator(row.errorCode(), "group " + row.groupId(), row.errorMessage());
        return new Described(GroupConversion.of(row), row.authorizedOperations());
    }

    /// Returns the subscriptions and assignments of a classic group's members.
    ///
    /// @throws moldau.base.fault.Malformed if the members are not consumers
    public Participants participants(String group) {
        return GroupConversion.participants(describeClassic(group));
    }

    public DescribeGroupsResponse.Group describeClassic(String group) {
        return describeClassic(List.of(group), false).await().get(group).value();
    }

    /// Describes classic groups of any protocol type, with the raw metadata of their members.
    public BulkCall<String, Coordinated<DescribeGroupsResponse.Group>> describeClassic(
            Collection<String> groups, boolean withOperations) {
        return CoordinatorRound.toGroups(links, groups, to ->
                to.byKey(classicRows(to, to.keys(), withOperations), DescribeGroupsResponse.Group::groupId))
                .map((group, it) -> checked(it, group, it.value().errorCode(), it.value().errorMessage()));
    }

    private CompletableFuture<List<DescribeGroupsResponse.Group>> classicRows(
            CoordinatorRound.Addressee to, List<String> groups, boolean withOperations) {
        if (groups.isEmpty()) return CompletableFuture.completedFuture(List.of());
        return to.ask(classicRequest(groups, withOperations));
    }

    private AdminRequest<List<DescribeGroupsResponse.Group>> classicRequest(
            List<String> groups, boolean withOperations) {
        return AdminRequest.of(links, new DescribeGroupsRequest(groups, withOperations), DescribeGroupsResponse.class)
                .map(DescribeGroupsResponse::groups);
    }

    private AdminRequest<List<ConsumerGroupDescribeResponse.Group>> consumerRequest(
            List<String> groups, boolean withOperations) {
        var request = new ConsumerGroupDescribeRequest(groups, withOperations);
        return AdminRequest.of(links, request, ConsumerGroupDescribeResponse.class).map(it -> it.groups());
    }

    /// Describes groups that one broker has listed, by name. Share groups are left out, and so are groups that have
    /// been deleted or moved meanwhile, or that the caller may not describe.
    public Map<String, GroupDescription> describeAt(int broker, List<ListGroupsResponse.Group> groups) {
        var found = new TreeMap<String, GroupDescription>();
        for (int from = 0; from < groups.size(); from += KEYS_PER_REQUEST_MAX) {
            var byType = new TreeMap<String, List<String>>();
            for (var each : groups.subList(from, Math.min(groups.size(), from + KEYS_PER_REQUEST_MAX))) {
                String type = each.groupType().toLowerCase(Locale.ROOT);
                byType.computeIfAbsent(type, _ -> new ArrayList<>()).add(each.groupId());
            }
            byType.forEach((type, names) -> describeAt(broker, type, names).forEach(it -> found.put(it.group(), it)));
        }
        return found;
    }

    private Stream<GroupDescription> describeAt(int broker, String type, List<String> names) {
        return switch (type) {
            // Apache Kafka before 3.8 names no type.
            case "classic", "" -> classicRequest(names, false).awaitFrom(broker).stream()
                    .filter(each -> each.errorCode() == Errors.NONE).map(GroupConversion::of);
            case "consumer" -> consumerRequest(names, false).awaitFrom(broker).stream()
                    .filter(each -> each.errorCode() == Errors.NONE).map(GroupConversion::of);
            case "streams" -> running(names).accepted().values().stream().map(each -> GroupConversion.of(each.value()));
            default -> Stream.empty();
        };
    }

    /// Describes a group that may be of another type, in a cluster that may not support share groups.
    ///
    /// @return null if it is not a share group
    public ShareGroupDescribeResponse.Group findShare(String group) {
        try {
            return describeShare(group);
        } catch (Refused refused) {
            if (isOfAnotherType(refused.code())) return null;
            throw refused;
        }
    }

    /// @throws Refused with `GROUP_ID_NOT_FOUND` if there is no share group of that name
    public ShareGroupDescribeResponse.Group describeShare(String group) {
        return describeShare(List.of(group), false).await().get(group).value();
    }

    public BulkCall<String, Coordinated<ShareGroupDescribeResponse.Group>> describeShare(
            Collection<String> groups, boolean withOperations) {
        return CoordinatorRound.toGroups(links, groups, to -> {
            var request = new ShareGroupDescribeRequest(to.keys(), withOperations);
            var rows = to.ask(request, ShareGroupDescribeResponse.class).thenApply(it -> it.groups());
            return to.byKey(rows, ShareGroupDescribeResponse.Group::groupId);
        }).map((group, it) -> checked(it, group, it.value().errorCode(), it.value().errorMessage()));
    }

    public BulkCall<String, Coordinated<StreamsGroupDescribeResponse.Group>> describeStreams(
            Collection<String> groups, boolean withOperations, boolean withTopology) {
        return CoordinatorRound.toGroups(links, groups, to -> {
            var request = new StreamsGroupDescribeRequest(to.keys(), withOperations, withTopology);
            var answer = to.ask(request, StreamsGroupDescribeResponse.class);
            return to.byKey(answer.thenApply(it -> it.groups()), StreamsGroupDescribeResponse.Group::groupId);
        }).map((group, it) -> checked(it, group, it.value().errorCode(), it.value().errorMessage()));
    }

    /// @throws Refused with `GROUP_ID_NOT_FOUND` if there is no streams group of that name
    public RunningStreamsGroup running(String group) {
        return running(List.of(group)).get(group).value();
    }

    /// Describes streams groups with the partition counts of their input topics.
    public KeyedResults<String, Coordinated<RunningStreamsGroup>> running(Collection<String> groups) {
        var found = describeStreams(groups, false, false).await();
        var topics = new AdminTopics(links, (int) links.timeoutMs()).metadata(
                found.successes().values().stream().flatMap(each -> inputs(each.value())).toList()).await().all();
        return found.map(each -> new Coordinated<>(each.coordinator(), new RunningStreamsGroup(each.value(),
                inputs(each.value()).collect(Collectors.toMap(it -> it, it -> topics.get(it).partitions().size())))));
    }

    private static Stream<String> inputs(StreamsGroupDescribeResponse.Group group) {
        return new RunningStreamsGroup(group, Map.of()).subtopologies().stream()
                .flatMap(each -> StreamsInputs.of(each).stream()).distinct();
    }

    /// Removes members from a classic group or a streams group, so that the group does not wait for their sessions to
    /// expire. Unknown members are ignored.
    public void remove(String group, Collection<String> memberIds) {
        var rows = memberIds.stream().map(id -> new LeaveGroupRequest.Member(id, null, "its process has ended"));
        // To LeaveGroup the members of a streams group are all unknown.
        if (leave(group, rows.toList()).stream().anyMatch(it -> it.errorCode() != Errors.UNKNOWN_MEMBER_ID)) return;
        try {
            for (String each : memberIds) leaveStreams(group, each);
        } catch (Refused refused) {
            if (refused.code() != Errors.UNSUPPORTED_VERSION) throw refused;
        }
    }

    /// Removes members by their member ids, or by the instance ids of static members.
    ///
    /// @return the result for each member
    public List<LeaveGroupResponse.Member> leave(String group, List<LeaveGroupRequest.Member> members) {
        var request = LeaveGroupRequest.DEFAULT.withGroupId(group).withMembers(members);
        return CoordinatorRound.toGroup(links, group, AdminRequest.of(links, request, LeaveGroupResponse.class)
                .map(answer -> checked(answer.members(), group, answer.errorCode(), null)));
    }

    /// Sends a leaving heartbeat on a member's behalf, which is the only way out of a streams group. Its error is
    /// ignored: afterwards the member is either not in a streams group of that name, or the caller is not authorized to
    /// remove it.
    private void leaveStreams(String group, String memberId) {
        var request = StreamsGroupHeartbeatRequest.DEFAULT.withGroupId(group).withMemberId(memberId)
                .withMemberEpoch(LEAVES);
        CoordinatorRound.toGroup(links, group, AdminRequest.of(links, request, StreamsGroupHeartbeatResponse.class)
                .map(it -> NotReady.isCoordinatorMoving(it.errorCode()) ? checked(it, group, it.errorCode(), null)
                : it));
    }

    public void delete(String group) {
        delete(List.of(group)).await().get(group);
    }

    /// Deletes groups of any type.
    public BulkCall<String, Void> delete(Collection<String> groups) {
        return CoordinatorRound.toGroups(links, groups, to -> {
            var answer = to.ask(new DeleteGroupsRequest(to.keys()), DeleteGroupsResponse.class);
            return to.byKey(answer.thenApply(it -> it.results()), DeleteGroupsResponse.Group::groupId);
        }).checkedBy((group, it) -> NotReady.checkCoordinator(it.value().errorCode(), "group " + group, null));
    }

    private static <V> V checked(V result, String group, short error, String message) {
        NotReady.checkCoordinator(error, "group " + group, message);
        return result;
    }
}
