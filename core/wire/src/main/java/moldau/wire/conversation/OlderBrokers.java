package moldau.wire.conversation;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import moldau.wire.Errors;
import moldau.wire.message.Api;
import moldau.wire.message.ApiVersionsResponse;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.DeleteTopicsRequest;
import moldau.wire.message.DescribeClusterRequest;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.DescribeConfigsRequest;
import moldau.wire.message.DescribeGroupsRequest;
import moldau.wire.message.DescribeUserScramCredentialsRequest;
import moldau.wire.message.DescribeUserScramCredentialsResponse;
import moldau.wire.message.FindCoordinatorRequest;
import moldau.wire.message.FindCoordinatorResponse;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.LeaveGroupRequest;
import moldau.wire.message.LeaveGroupResponse;
import moldau.wire.message.ListGroupsRequest;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.MetadataRequest;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.OffsetFetchRequest;
import moldau.wire.message.OffsetFetchResponse;
import moldau.wire.message.OffsetForLeaderEpochRequest;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// Fits requests to brokers from Apache Kafka 2.1 on, so that callers build and read only the newest form of each.
/// The numbers are the first versions that need no fitting.
final class OlderBrokers {
    private static final byte BROKERS = 1;
    private static final byte GROUP = 32;
    /// The special timestamps of ListOffsets, with their first versions. An older broker takes them for times.
    private static final Map<Long, Integer> POSITIONS_SINCE = Map.of(-3L, 7, -4L, 8, -5L, 9, -6L, 11);
    private static final List<String> CLASSIC_STATES =
            List.of("PreparingRebalance", "CompletingRebalance", "Stable", "Dead", "Empty");

    private OlderBrokers() {}

    /// @param offered the versions that the broker speaks
    /// @return null if the request is sent as it is
    static Fitting fit(Request request, Map<Api, ApiVersionsResponse.ApiVersion> offered) {
        int version = newest(offered, request.api());
        if (version < 0) return request instanceof DescribeClusterRequest it ? cluster(it, offered) : null;
        if (request instanceof DescribeUserScramCredentialsRequest it) return users(it, offered);
        if (isOfGroupSettings(request) && KafkaReleases.usesZooKeeper(offered.values())) {
            return new Fitting.Impossible("a setting of a group", "4.0");
        }
        return version >= request.api().versionMax() ? null : fit(request, version);
    }

    private static boolean isOfGroupSettings(Request request) {
        return request instanceof DescribeConfigsRequest read
                && read.resources().stream().anyMatch(each -> each.resourceType() == GROUP)
                || request instanceof IncrementalAlterConfigsRequest change
                && change.resources().stream().anyMatch(each -> each.resourceType() == GROUP);
    }

    private static int newest(Map<Api, ApiVersionsResponse.ApiVersion> offered, Api api) {
        ApiVersionsResponse.ApiVersion range = offered.get(api);
        return range == null ? -1 : range.maxVersion();
    }

    private static Fitting fit(Request request, int version) {
        return switch (request) {
            case MetadataRequest it when version < 12 -> metadata(it, version);
            case ListOffsetsRequest it -> positions(it, version);
            // Before, only brokers had the permission for it.
            case OffsetForLeaderEpochRequest _ when version < 3 ->
                    new Fitting.Impossible("a check for truncation", "2.3");
            case CreateTopicsRequest it when version < 5 -> creation(it, version);
            case DeleteTopicsRequest it when version < 6 -> deletion(it);
            case DescribeConfigsRequest it when version < 3 -> instead(it.withIncludeDocumentation(false));
            default -> ofGroups(request, version);
        };
    }

    private static Fitting ofGroups(Request request, int version) {
        return switch (request) {
            case FindCoordinatorRequest it when version < 4 -> coordinators(it);
            case OffsetFetchRequest it when version < 8 -> offsets(version < 7 ? it.withRequireStable(false) : it);
            case LeaveGroupRequest it when version < 3 -> leaving(it);
            case DescribeGroupsRequest it when version < 3 -> instead(it.withIncludeAuthorizedOperations(false));
            case ListGroupsRequest it when version < 5 -> listing(it);
            default -> null;
        };
    }

    private static Fitting instead(Request request) {
        return instead(request, Response.class, response -> response);
    }

    private static <A extends Response> Fitting instead(Request request, Class<A> type, Function<A, Response> back) {
        return new Fitting.Replaced(List.of(request), all -> back.apply(type.cast(all.getFirst())));
    }

    /// One request for each row of a list that the broker does not know.
    private static <Q, R> Fitting oneByOne(List<Q> rows, Function<Q, Request> request, BiFunction<Q, Response, R> back,
            Function<List<R>, Response> join) {
        if (rows.isEmpty()) return null;
        return new Fitting.Replaced(rows.stream().map(request).toList(), all -> join.apply(
                IntStream.range(0, rows.size()).mapToObj(i -> back.apply(rows.get(i), all.get(i))).toList()));
    }

    private static Fitting metadata(MetadataRequest request, int version) {
        if (request.topics() != null && request.topics().stream()
                .anyMatch(each -> !each.topicId().isZero() && (each.name() == null || each.name().isEmpty()))) {
            return new Fitting.Impossible("finding a topic by its id", "3.1");
        }
        if (version >= 9) return null;
        // During a reassignment these brokers name old leader epochs, for which a leader would refuse every fetch.
        return instead(withKnownOperations(request, version), MetadataResponse.class, response -> response.withTopics(
                response.topics().stream().map(topic -> topic.withPartitions(
                        topic.partitions().stream().map(each -> each.withLeaderEpoch(-1)).toList())).toList()));
    }

    /// The response then says that the permissions are not known.
    private static MetadataRequest withKnownOperations(MetadataRequest request, int version) {
        return version >= 8 ? request
                : request.withIncludeClusterAuthorizedOperations(false).withIncludeTopicAuthorizedOperations(false);
    }

    private static Fitting cluster(DescribeClusterRequest request, Map<Api, ApiVersionsResponse.ApiVersion> offered) {
        int version = newest(offered, Api.METADATA);
        if (request.includeFencedBrokers()) return new Fitting.Impossible("listing fenced brokers", "4.0");
        if (request.endpointType() != BROKERS) return new Fitting.Impossible("listing controllers", "3.7");
        var brokers = MetadataRequest.DEFAULT.withTopics(List.of())
                .withIncludeClusterAuthorizedOperations(request.includeClusterAuthorizedOperations() && version <= 10);
        return instead(withKnownOperations(brokers, version), MetadataResponse.class, response ->
                DescribeClusterResponse.DEFAULT.withClusterId(Objects.toString(response.clusterId(), ""))
                        .withControllerId(response.controllerId())
                        .withClusterAuthorizedOperations(response.clusterAuthorizedOperations())
                        .withBrokers(response.brokers().stream().map(each -> new DescribeClusterResponse.Broker(
                                each.nodeId(), each.host(), each.port(), each.rack(), false)).toList()));
    }

    private static Fitting positions(ListOffsetsRequest request, int version) {
        int needed = request.topics().stream().flatMap(each -> each.partitions().stream())
                .mapToInt(each -> POSITIONS_SINCE.getOrDefault(each.timestamp(), 0)).max().orElse(0);
        return needed <= version ? null
                : new Fitting.Impossible("this kind of offset", KafkaReleases.of(request.api(), needed).orElseThrow());
    }

    private static Fitting creation(CreateTopicsRequest request, int version) {
        var asked = new HashMap<String, CreateTopicsRequest.Topic>();
        for (CreateTopicsRequest.Topic each : request.topics()) {
            asked.put(each.name(), each);
            boolean hasDefaults = each.numPartitions() == -1 || each.replicationFactor() == -1;
            if (version < 4 && hasDefaults && each.assignments().isEmpty()) {
                return new Fitting.Impossible("leaving out the partition count or the replication factor", "2.4");
            }
        }
        return instead(request, CreateTopicsResponse.class, response -> response.withTopics(response.topics().stream()
                .map(each -> !asked.containsKey(each.name()) ? each : each
                        .withNumPartitions(asked.get(each.name()).numPartitions())
                        .withReplicationFactor(asked.get(each.name()).replicationFactor())
                        .withTopicConfigErrorCode(Errors.UNSUPPORTED_VERSION)).toList()));
    }

    private static Fitting deletion(DeleteTopicsRequest request) {
        if (request.topics().isEmpty()) return null;
        if (request.topics().stream().anyMatch(each -> each.name() == null || !each.topicId().isZero())) {
            return new Fitting.Impossible("deleting a topic by its id", "2.8");
        }
        // These brokers keep no deleted topics, so every deletion is a purge.
        return instead(request.withPurge(false).withTopics(List.of())
                .withTopicNames(request.topics().stream().map(DeleteTopicsRequest.Topic::name).toList()));
    }

    /// Such a broker has only classic groups, and finds none for a state that is written in another case.
    private static Fitting listing(ListGroupsRequest request) {
        boolean wantsClassic = request.typesFilter().stream().anyMatch("classic"::equalsIgnoreCase);
        List<String> states = request.statesFilter().stream()
                .map(each -> CLASSIC_STATES.stream().filter(each::equalsIgnoreCase).findFirst().orElse(each)).toList();
        return instead(request.withStatesFilter(states)
                .withTypesFilter(wantsClassic ? List.of() : request.typesFilter()));
    }

    private static Fitting coordinators(FindCoordinatorRequest request) {
        return oneByOne(request.coordinatorKeys(), key -> request.withCoordinatorKeys(List.of()).withKey(key),
                (key, response) -> {
                    var it = (FindCoordinatorResponse) response;
                    return new FindCoordinatorResponse.Coordinator(
                            key, it.nodeId(), it.host(), it.port(), it.errorCode(), it.errorMessage());
                }, FindCoordinatorResponse.DEFAULT::withCoordinators);
    }

    private static Fitting offsets(OffsetFetchRequest request) {
        if (request.groups().isEmpty()) return instead(request);
        return oneByOne(request.groups(), group -> request.withGroups(List.of()).withGroupId(group.groupId())
                .withTopics(group.topics() == null ? null : group.topics().stream()
                        .map(each -> new OffsetFetchRequest.Topic(each.name(), each.partitionIndexes())).toList()),
                (group, response) -> offsets(group.groupId(), (OffsetFetchResponse) response),
                OffsetFetchResponse.DEFAULT::withGroups);
    }

    private static OffsetFetchResponse.Group offsets(String group, OffsetFetchResponse response) {
        return new OffsetFetchResponse.Group(group, response.topics().stream().map(topic ->
                OffsetFetchResponse.GroupTopic.DEFAULT.withName(topic.name()).withPartitions(topic.partitions().stream()
                        .map(it -> new OffsetFetchResponse.GroupPartition(it.partitionIndex(), it.committedOffset(),
                                it.committedLeaderEpoch(), it.metadata(), it.errorCode())).toList())).toList(),
                response.errorCode());
    }

    private static Fitting leaving(LeaveGroupRequest request) {
        if (request.members().stream().anyMatch(each -> each.memberId().isEmpty())) {
            return new Fitting.Impossible("removing a static member", "2.4");
        }
        return oneByOne(request.members(), member -> request.withMembers(List.of()).withMemberId(member.memberId()),
                (member, response) -> new LeaveGroupResponse.Member(
                        member.memberId(), member.groupInstanceId(), ((LeaveGroupResponse) response).errorCode()),
                members -> LeaveGroupResponse.DEFAULT.withMembers(members).withErrorCode(
                        members.stream().map(LeaveGroupResponse.Member::errorCode)
                                .filter(each -> each != Errors.NONE && each != Errors.UNKNOWN_MEMBER_ID)
                                .findFirst().orElse(Errors.NONE)));
    }

    /// In a list of all users, a cluster with ZooKeeper names each by its node there, which is percent-encoded.
    private static Fitting users(
            DescribeUserScramCredentialsRequest request, Map<Api, ApiVersionsResponse.ApiVersion> offered) {
        boolean isOfAll = request.users() == null || request.users().isEmpty();
        if (!isOfAll || !KafkaReleases.usesZooKeeper(offered.values())) return null;
        return instead(request, DescribeUserScramCredentialsResponse.class, response -> response.withResults(
                response.results().stream().map(each -> each.withUser(decoded(each.user()))).toList()));
    }

    private static String decoded(String name) {
        if (!name.matches("(?:[\\w.-]|%[0-9A-F]{2})*+")) return name;
        var bytes = new ByteArrayOutputStream();
        for (int at = 0; at < name.length(); at += name.charAt(at) == '%' ? 3 : 1) {
            bytes.write(name.charAt(at) == '%' ? HexFormat.fromHexDigits(name, at + 1, at + 3) : name.charAt(at));
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
