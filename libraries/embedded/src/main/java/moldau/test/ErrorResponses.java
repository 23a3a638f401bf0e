package moldau.test;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;
import moldau.wire.Errors;
import moldau.wire.WireWriter;
import moldau.wire.message.ConsumerGroupHeartbeatRequest;
import moldau.wire.message.ConsumerGroupHeartbeatResponse;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.EndTxnRequest;
import moldau.wire.message.EndTxnResponse;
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
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListOffsetsResponse;
import moldau.wire.message.OffsetCommitRequest;
import moldau.wire.message.OffsetCommitResponse;
import moldau.wire.message.OffsetFetchRequest;
import moldau.wire.message.OffsetFetchResponse;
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
import moldau.wire.message.TxnOffsetCommitRequest;
import moldau.wire.message.TxnOffsetCommitResponse;

/// Builds responses that fail a whole request, with the error code in the fields where clients look for it.
final class ErrorResponses {
    private static final int COORDINATORS_IN_ROWS = 4;
    private static final int GROUPS_IN_ROWS = 8;

    private ErrorResponses() {}

    /// The number of the error with that name.
    static short code(String name) {
        for (short code = Errors.UNKNOWN_SERVER_ERROR; code < WireWriter.ERRORS; code++) {
            if (code != Errors.NONE && Errors.name(code).equals(name)) return code;
        }
        throw new IllegalArgumentException("Kafka's protocol has no error '" + name + "': use a name such as "
                + Errors.name(Errors.NOT_ENOUGH_REPLICAS));
    }

    static Response to(Request question, int version, short error) {
        return switch (question) {
            case ProduceRequest it -> produce(it, error);
            case FetchRequest it -> fetch(it, error);
            case ListOffsetsRequest it -> listOffsets(it, error);
            case FindCoordinatorRequest it -> findCoordinator(it, version, error);
            case JoinGroupRequest it -> JoinGroupResponse.DEFAULT.withErrorCode(error).withMemberId(it.memberId());
            case SyncGroupRequest _ -> SyncGroupResponse.DEFAULT.withErrorCode(error);
            case HeartbeatRequest _ -> HeartbeatResponse.DEFAULT.withErrorCode(error);
            case ConsumerGroupHeartbeatRequest _ -> ConsumerGroupHeartbeatResponse.DEFAULT.withErrorCode(error);
            case OffsetCommitRequest it -> commit(it, error);
            case OffsetFetchRequest it -> fetchOffsets(it, version, error);
            case InitProducerIdRequest _ -> InitProducerIdResponse.DEFAULT.withErrorCode(error);
            case TxnOffsetCommitRequest it -> commitInTransaction(it, error);
            case EndTxnRequest _ -> EndTxnResponse.DEFAULT.withErrorCode(error);
            case ShareGroupHeartbeatRequest _ -> ShareGroupHeartbeatResponse.DEFAULT.withErrorCode(error);
            case ShareFetchRequest _ -> ShareFetchResponse.DEFAULT.withErrorCode(error);
            case ShareAcknowledgeRequest _ -> ShareAcknowledgeResponse.DEFAULT.withErrorCode(error);
            case CreateTopicsRequest it -> CreateTopicsResponse.DEFAULT.withTopics(rows(it.topics(),
                    topic -> CreateTopicsResponse.Topic.DEFAULT.withName(topic.name()).withErrorCode(error)));
            default -> throw new AssertionError("no kind of request: " + question.api());
        };
    }

    private static Response produce(ProduceRequest question, short error) {
        return ProduceResponse.DEFAULT.withResponses(rows(question.topicData(), topic -> ProduceResponse.Topic.DEFAULT
                .withName(topic.name()).withTopicId(topic.topicId())
                .withPartitionResponses(rows(topic.partitionData(), each -> ProduceResponse.Partition.DEFAULT
                        .withIndex(each.index()).withErrorCode(error).withBaseOffset(-1)))));
    }

    private static Response fetch(FetchRequest question, short error) {
        return FetchResponse.DEFAULT.withResponses(rows(question.topics(), topic -> FetchResponse.Topic.DEFAULT
                .withTopic(topic.topic()).withTopicId(topic.topicId())
                .withPartitions(rows(topic.partitions(), each -> FetchResponse.Partition.DEFAULT
                        .withPartitionIndex(each.partition()).withErrorCode(error).withHighWatermark(-1)
                        .withRecords(ByteBuffer.allocate(0))))));
    }

    private static Response listOffsets(ListOffsetsRequest question, short error) {
        return ListOffsetsResponse.DEFAULT.withTopics(rows(question.topics(), topic -> ListOffsetsResponse.Topic.DEFAULT
                .withName(topic.name())
                .withPartitions(rows(topic.partitions(), each -> ListOffsetsResponse.Partition.DEFAULT
                        .withPartitionIndex(each.partitionIndex()).withErrorCode(error)))));
    }

    private static Response findCoordinator(FindCoordinatorRequest question, int version, short error) {
        if (version < COORDINATORS_IN_ROWS) {
            return FindCoordinatorResponse.DEFAULT.withErrorCode(error).withNodeId(-1).withPort(-1);
        }
        return FindCoordinatorResponse.DEFAULT.withCoordinators(rows(question.coordinatorKeys(), key ->
                FindCoordinatorResponse.Coordinator.DEFAULT.withKey(key).withErrorCode(error)
                        .withNodeId(-1).withPort(-1)));
    }

    private static Response commit(OffsetCommitRequest question, short error) {
        return OffsetCommitResponse.DEFAULT.withTopics(rows(question.topics(),
                topic -> OffsetCommitResponse.Topic.DEFAULT
                .withName(topic.name()).withTopicId(topic.topicId())
                .withPartitions(rows(topic.partitions(), each -> OffsetCommitResponse.Partition.DEFAULT
                        .withPartitionIndex(each.partitionIndex()).withErrorCode(error)))));
    }

    private static Response commitInTransaction(TxnOffsetCommitRequest question, short error) {
        return TxnOffsetCommitResponse.DEFAULT.withTopics(rows(question.topics(), topic ->
                TxnOffsetCommitResponse.Topic.DEFAULT.withName(topic.name()).withTopicId(topic.topicId())
                        .withPartitions(rows(topic.partitions(), each -> TxnOffsetCommitResponse.Partition.DEFAULT
                                .withPartitionIndex(each.partitionIndex()).withErrorCode(error)))));
    }

    private static Response fetchOffsets(OffsetFetchRequest question, int version, short error) {
        if (version >= GROUPS_IN_ROWS) {
            return OffsetFetchResponse.DEFAULT.withGroups(rows(question.groups(), group ->
                    OffsetFetchResponse.Group.DEFAULT.withGroupId(group.groupId()).withErrorCode(error)));
        }
        return OffsetFetchResponse.DEFAULT.withErrorCode(error).withTopics(rows(question.topics(), topic ->
                OffsetFetchResponse.Topic.DEFAULT.withName(topic.name())
                        .withPartitions(rows(topic.partitionIndexes(), index -> OffsetFetchResponse.Partition.DEFAULT
                                .withPartitionIndex(index).withCommittedOffset(-1).withErrorCode(error)))));
    }

    /// @param asked null where a request means all, and names none
    private static <Q, A> List<A> rows(List<Q> asked, Function<Q, A> answer) {
        return asked == null ? List.of() : asked.stream().map(answer).toList();
    }
}
