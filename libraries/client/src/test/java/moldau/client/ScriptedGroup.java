package moldau.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import moldau.base.sim.Universe;
import moldau.client.engine.group.Assignor;
import moldau.client.engine.group.GroupBytes;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.message.ConsumerGroupHeartbeatRequest;
import moldau.wire.message.ConsumerGroupHeartbeatResponse;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import moldau.wire.message.FindCoordinatorRequest;
import moldau.wire.message.FindCoordinatorResponse;
import moldau.wire.message.HeartbeatRequest;
import moldau.wire.message.HeartbeatResponse;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.message.InitProducerIdResponse;
import moldau.wire.message.JoinGroupRequest;
import moldau.wire.message.JoinGroupResponse;
import moldau.wire.message.LeaveGroupRequest;
import moldau.wire.message.LeaveGroupResponse;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListOffsetsResponse;
import moldau.wire.message.MetadataRequest;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.OffsetCommitRequest;
import moldau.wire.message.OffsetCommitResponse;
import moldau.wire.message.OffsetFetchRequest;
import moldau.wire.message.OffsetFetchResponse;
import moldau.wire.message.OffsetForLeaderEpochRequest;
import moldau.wire.message.OffsetForLeaderEpochResponse;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.message.ShareAcknowledgeRequest;
import moldau.wire.message.ShareAcknowledgeResponse;
import moldau.wire.message.ShareFetchRequest;
import moldau.wire.message.ShareFetchResponse;
import moldau.wire.message.ShareGroupHeartbeatRequest;
import moldau.wire.message.ShareGroupHeartbeatResponse;
import moldau.wire.message.SyncGroupRequest;
import moldau.wire.message.SyncGroupResponse;

/// The group `g` of a pretended cluster, by either protocol. Its one member is given the one partition of `t`, which
/// has the records a, b and c.
final class ScriptedGroup {
    static final TopicPartition PARTITION = new TopicPartition("t", 0);
    static final int HEARTBEAT_MS = 5_000;
    private static final Uuid ID = new Uuid(1, 2);

    final ScriptedBroker first;
    final ScriptedBroker second;
    /// Who coordinates; 0 for nobody.
    int coordinator = 1;
    /// Who leads the partition. The broker's id is also the leader epoch, less one, plus these further epochs.
    int leader = 1;
    int furtherEpochs;
    /// Whether a broker that does not lead acknowledges what is written, as one that has not heard the news.
    boolean deposedLeaderAccepts;
    /// Whether the first broker goes on naming itself as leader and coordinator.
    boolean isFirstCutOff;
    /// What the next commits and heartbeats are answered.
    final ArrayDeque<Short> commitErrors = new ArrayDeque<>();
    final ArrayDeque<Short> heartbeatErrors = new ArrayDeque<>();
    /// The offsets that were taken, in order.
    final List<Long> taken = new ArrayList<>();
    /// Where the group goes on; -1 if it has committed nothing.
    long committed;
    int generation;
    /// The id by which the metadata names the topic.
    Uuid topicId = ID;
    /// Whether a join without a member id is answered with one alone (KIP-394).
    boolean givesIdFirst;
    private final ByteBuffer batch;

    ScriptedGroup(Universe universe) {
        first = new ScriptedBroker(universe, "first", request -> answer(1, request));
        second = new ScriptedBroker(universe, "second", request -> answer(2, request));
        try (var builder = new BatchBuilder()) {
            for (String each : List.of("a", "b", "c")) builder.append(1, null, each.getBytes(UTF_8));
            batch = builder.build(Head.DEFAULT);
        }
    }

    /// What a broker was asked of one kind.
    static <R> List<R> heard(ScriptedBroker broker, Class<R> kind) {
        return broker.heard().stream().map(ScriptedBroker.Heard::request).filter(kind::isInstance).map(kind::cast)
                .toList();
    }

    private Response answer(int broker, Request request) {
        return switch (request) {
            case MetadataRequest _ -> metadata(broker == 1 && isFirstCutOff ? 1 : leader);
            case FindCoordinatorRequest _ -> found(broker == 1 && isFirstCutOff ? 1 : coordinator);
            case FetchRequest fetch -> fetched(fetch);
            case OffsetFetchRequest _ -> offsets();
            case OffsetCommitRequest commit -> committed(commit, error(broker, commitErrors));
            case JoinGroupRequest join when givesIdFirst && join.memberId().isEmpty() ->
                JoinGroupResponse.DEFAULT.withErrorCode(Errors.MEMBER_ID_REQUIRED).withMemberId("m");
            case JoinGroupRequest join -> JoinGroupResponse.DEFAULT.withGenerationId(++generation).withMemberId("m")
                    .withLeader("another").withProtocolName(join.protocols().getFirst().name());
            case SyncGroupRequest _ -> SyncGroupResponse.DEFAULT
                    .withAssignment(GroupBytes.assignment(new Assignor.Share(List.of(PARTITION), null)));
            case HeartbeatRequest _ -> HeartbeatResponse.DEFAULT.withErrorCode(error(broker, heartbeatErrors));
            case LeaveGroupRequest _ -> LeaveGroupResponse.DEFAULT;
            case ConsumerGroupHeartbeatRequest beat -> beaten(beat, error(broker, heartbeatErrors));
            case ShareGroupHeartbeatRequest _ -> shared(error(broker, heartbeatErrors));
            case ShareFetchRequest _ -> ShareFetchResponse.DEFAULT;
            case ShareAcknowledgeRequest _ -> ShareAcknowledgeResponse.DEFAULT;
            case InitProducerIdRequest _ -> InitProducerIdResponse.DEFAULT.withProducerId(1);
            case ProduceRequest _ -> produced(broker == leader || deposedLeaderAccepts);
            case ListOffsetsRequest _ -> ListOffsetsResponse.DEFAULT.withTopics(List.of(
                    new ListOffsetsResponse.Topic("t", List.of(ListOffsetsResponse.Partition.DEFAULT.withOffset(3)
                            .withErrorCode(broker == leader ? Errors.NONE : Errors.NOT_LEADER_OR_FOLLOWER)))));
            case OffsetForLeaderEpochRequest _ -> OffsetForLeaderEpochResponse.DEFAULT.withTopics(List.of(
                    new OffsetForLeaderEpochResponse.Topic("t", List.of(
                            OffsetForLeaderEpochResponse.Partition.DEFAULT.withLeaderEpoch(0).withEndOffset(3)))));
            case CreateTopicsRequest _ -> CreateTopicsResponse.DEFAULT;
            default -> throw new AssertionError("nobody answers " + request);
        };
    }

    private static ProduceResponse produced(boolean isWritten) {
        var row = ProduceResponse.Partition.DEFAULT
                .withErrorCode(isWritten ? Errors.NONE : Errors.NOT_LEADER_OR_FOLLOWER);
        return ProduceResponse.DEFAULT.withResponses(List.of(
                ProduceResponse.Topic.DEFAULT.withName("t").withTopicId(ID).withPartitionResponses(List.of(row))));
    }

    private static ShareGroupHeartbeatResponse shared(short error) {
        return ShareGroupHeartbeatResponse.DEFAULT.withErrorCode(error).withMemberEpoch(1)
                .withHeartbeatIntervalMs(HEARTBEAT_MS).withAssignment(new ShareGroupHeartbeatResponse.Assignment(
                        List.of(new ShareGroupHeartbeatResponse.TopicPartitions(ID, List.of(0)))));
    }

    private short error(int broker, ArrayDeque<Short> planned) {
        if (broker != coordinator) return Errors.NOT_COORDINATOR;
        return planned.isEmpty() ? Errors.NONE : planned.poll();
    }

    private MetadataResponse metadata(int leader) {
        return MetadataResponse.DEFAULT
                .withBrokers(List.of(new MetadataResponse.Broker(1, "first", 9092, null),
                        new MetadataResponse.Broker(2, "second", 9092, null)))
                .withTopics(List.of(MetadataResponse.Topic.DEFAULT.withName("t").withTopicId(topicId).withPartitions(
                        List.of(MetadataResponse.Partition.DEFAULT.withLeaderId(leader)
                                .withLeaderEpoch(leader - 1 + furtherEpochs)))));
    }

    private static FindCoordinatorResponse found(int coordinator) {
        return FindCoordinatorResponse.DEFAULT.withCoordinators(List.of(FindCoordinatorResponse.Coordinator.DEFAULT
                .withKey("g").withNodeId(coordinator).withHost(coordinator == 1 ? "first" : "second").withPort(9092)
                .withErrorCode(coordinator == 0 ? Errors.COORDINATOR_NOT_AVAILABLE : Errors.NONE)));
    }

    private FetchResponse fetched(FetchRequest request) {
        if (request.topics().isEmpty()) return FetchResponse.DEFAULT;
        var row = FetchResponse.Partition.DEFAULT.withHighWatermark(3);
        if (request.topics().getFirst().partitions().getFirst().fetchOffset() < 3) row = row.withRecords(batch);
        return FetchResponse.DEFAULT.withResponses(List.of(
                FetchResponse.Topic.DEFAULT.withTopic("t").withTopicId(ID).withPartitions(List.of(row))));
    }

    private OffsetFetchResponse offsets() {
        var row = OffsetFetchResponse.GroupPartition.DEFAULT.withCommittedOffset(committed);
        return OffsetFetchResponse.DEFAULT.withGroups(List.of(OffsetFetchResponse.Group.DEFAULT.withGroupId("g")
                .withTopics(List.of(
                        OffsetFetchResponse.GroupTopic.DEFAULT.withName("t").withPartitions(List.of(row))))));
    }

    private OffsetCommitResponse committed(OffsetCommitRequest request, short error) {
        if (request.topics().isEmpty()) return OffsetCommitResponse.DEFAULT;
        if (error == Errors.NONE) taken.add(request.topics().getFirst().partitions().getFirst().committedOffset());
        return OffsetCommitResponse.DEFAULT.withTopics(List.of(OffsetCommitResponse.Topic.DEFAULT.withName("t")
                .withTopicId(request.topics().getFirst().topicId())
                .withPartitions(List.of(OffsetCommitResponse.Partition.DEFAULT.withErrorCode(error)))));
    }

    /// As a real coordinator, it answers a heartbeat that says everything with the whole assignment.
    private ConsumerGroupHeartbeatResponse beaten(ConsumerGroupHeartbeatRequest request, short error) {
        if (request.memberEpoch() == 0) generation++;
        var answer = ConsumerGroupHeartbeatResponse.DEFAULT.withErrorCode(error).withMemberId(request.memberId())
                .withMemberEpoch(generation).withHeartbeatIntervalMs(HEARTBEAT_MS);
        boolean isWhole = request.rebalanceTimeoutMs() != -1 && request.subscribedTopicNames() != null
                && request.topicPartitions() != null;
        return answer.withAssignment(!isWhole ? null : new ConsumerGroupHeartbeatResponse.Assignment(
                List.of(new ConsumerGroupHeartbeatResponse.TopicPartitions(ID, List.of(0)))));
    }
}
