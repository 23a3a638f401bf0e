package moldau.broker.access;

import java.util.ArrayList;
import java.util.List;
import moldau.wire.Errors;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.ResourceType;
import moldau.wire.message.AddOffsetsToTxnRequest;
import moldau.wire.message.AddOffsetsToTxnResponse;
import moldau.wire.message.AddPartitionsToTxnRequest;
import moldau.wire.message.AddPartitionsToTxnResponse;
import moldau.wire.message.DescribeTransactionsRequest;
import moldau.wire.message.DescribeTransactionsResponse;
import moldau.wire.message.EndTxnRequest;
import moldau.wire.message.EndTxnResponse;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.message.InitProducerIdResponse;
import moldau.wire.message.ListTransactionsRequest;
import moldau.wire.message.ListTransactionsResponse;
import moldau.wire.message.TxnOffsetCommitRequest;
import moldau.wire.message.TxnOffsetCommitResponse;
import moldau.wire.message.WriteTxnMarkersRequest;
import moldau.wire.message.WriteTxnMarkersResponse;

/// Authorizes transactional requests by their transactional id, topics and group.
final class TransactionScreens {
    private static final short REFUSED = Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
    /// From this version on, only brokers send AddPartitionsToTxn.
    static final int ADD_BY_BROKERS = 4;

    private TransactionScreens() {}

    /// A principal that may write to any topic may use an idempotent producer (KIP-679).
    static Screened initProducerId(Access access, InitProducerIdRequest question) {
        if (question.transactionalId() == null) {
            boolean may = access.mayWriteAny() || access.may(AclOperation.IDEMPOTENT_WRITE);
            return may ? Screened.all(question) : refused(Errors.CLUSTER_AUTHORIZATION_FAILED);
        }
        boolean may = access.mayTransact(AclOperation.WRITE, question.transactionalId())
                && (!question.enable2Pc()
                || access.mayTransact(AclOperation.TWO_PHASE_COMMIT, question.transactionalId()));
        return may ? Screened.all(question) : refused(REFUSED);
    }

    private static Screened refused(short error) {
        return Screened.refused(InitProducerIdResponse.DEFAULT
                .withErrorCode(error).withProducerId(-1).withProducerEpoch((short) -1));
    }

    /// In a client's request, one unauthorized topic fails the others with OPERATION_NOT_ATTEMPTED.
    static Screened addPartitions(Access access, AddPartitionsToTxnRequest question) {
        if (access.version() >= ADD_BY_BROKERS) {
            return access.may(AclOperation.CLUSTER_ACTION) ? Screened.all(question)
                    : Screened.refused(AddPartitionsToTxnResponse.DEFAULT
                            .withErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED));
        }
        boolean may = access.mayTransact(AclOperation.WRITE, question.v3AndBelowTransactionalId());
        var refused = new ArrayList<String>();
        for (var topic : question.v3AndBelowTopics()) {
            if (may && !access.mayTopic(AclOperation.WRITE, topic.name())) refused.add(topic.name());
        }
        if (may && refused.isEmpty()) return Screened.all(question);
        return Screened.refused(AddPartitionsToTxnResponse.DEFAULT.withResultsByTopicV3AndBelow(
                question.v3AndBelowTopics().stream().map(topic -> {
                    short error = !may ? REFUSED : refused.contains(topic.name())
                            ? Errors.TOPIC_AUTHORIZATION_FAILED : Errors.OPERATION_NOT_ATTEMPTED;
                    return new AddPartitionsToTxnResponse.Topic(topic.name(), topic.partitions().stream()
                            .map(index -> new AddPartitionsToTxnResponse.ResultsByPartition(index, error))
                            .toList());
                }).toList()));
    }

    static Screened addOffsets(Access access, AddOffsetsToTxnRequest question) {
        short error = !access.mayTransact(AclOperation.WRITE, question.transactionalId()) ? REFUSED
                : !access.mayGroup(AclOperation.READ, question.groupId()) ? Errors.GROUP_AUTHORIZATION_FAILED
                : Errors.NONE;
        return error == Errors.NONE ? Screened.all(question)
                : Screened.refused(AddOffsetsToTxnResponse.DEFAULT.withErrorCode(error));
    }

    static Screened end(Access access, EndTxnRequest question) {
        return access.mayTransact(AclOperation.WRITE, question.transactionalId()) ? Screened.all(question)
                : Screened.refused(EndTxnResponse.DEFAULT.withErrorCode(REFUSED));
    }

    static Screened commitOffsets(Access access, TxnOffsetCommitRequest question) {
        short error = !access.mayTransact(AclOperation.WRITE, question.transactionalId()) ? REFUSED
                : !access.mayGroup(AclOperation.READ, question.groupId()) ? Errors.GROUP_AUTHORIZATION_FAILED
                : Errors.NONE;
        var refused = new ArrayList<TxnOffsetCommitResponse.Topic>(0);
        var rest = Access.sift(question.topics(),
                topic -> error == Errors.NONE && access.mayTopic(AclOperation.READ, topic.name(), topic.topicId()),
                topic -> new TxnOffsetCommitResponse.Topic(topic.name(), topic.topicId(),
                        topic.partitions().stream().map(it -> new TxnOffsetCommitResponse.Partition(it.partitionIndex(),
                                error == Errors.NONE ? access.topicRefusal(topic.topicId()) : error)).toList()),
                refused);
        // Even a request without topics would begin a transaction.
        if (refused.isEmpty() && error == Errors.NONE) return Screened.all(question);
        if (rest.isEmpty()) return Screened.refused(TxnOffsetCommitResponse.DEFAULT.withTopics(refused));
        return Screened.part(question.withTopics(rest), TxnOffsetCommitResponse.class,
                answer -> answer.withTopics(Access.both(answer.topics(), refused)));
    }

    /// Transaction coordinators need `ClusterAction`, and tools that abort hanging transactions need `Alter`.
    static Screened writeMarkers(Access access, WriteTxnMarkersRequest question) {
        if (access.sees(AclOperation.ALTER) || access.may(AclOperation.CLUSTER_ACTION)) return Screened.all(question);
        WriteTxnMarkersResponse refusal = WriteTxnMarkersResponse.DEFAULT.withPaused(question.pause() == null ? null
                : WriteTxnMarkersResponse.Paused.DEFAULT.withErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED));
        return Screened.refused(refusal.withRestored(question.restores().stream()
                .map(_ -> WriteTxnMarkersResponse.Restored.DEFAULT.withErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED))
                .toList()).withMarkers(question.markers().stream()
                .map(marker -> new WriteTxnMarkersResponse.Marker(marker.producerId(), marker.topics().stream()
                        .map(topic -> new WriteTxnMarkersResponse.Topic(topic.name(), topic.partitionIndexes()
                                .stream().map(index -> new WriteTxnMarkersResponse.Partition(
                                        index, Errors.CLUSTER_AUTHORIZATION_FAILED)).toList()))
                        .toList()))
                .toList()));
    }

    /// Topics that may not be seen are left out.
    static Screened describe(Access access, DescribeTransactionsRequest question) {
        var refused = new ArrayList<DescribeTransactionsResponse.Transaction>(0);
        var rest = Access.sift(question.transactionalIds(), id -> access.mayTransact(AclOperation.DESCRIBE, id),
                id -> DescribeTransactionsResponse.Transaction.DEFAULT
                        .withTransactionalId(id).withErrorCode(REFUSED), refused);
        return Screened.part(question.withTransactionalIds(rest), DescribeTransactionsResponse.class,
                answer -> answer.withTransactionStates(Access.both(answer.transactionStates().stream()
                        .map(it -> it.withTopics(seen(access, it.topics()))).toList(), refused)));
    }

    private static List<DescribeTransactionsResponse.Topic> seen(
            Access access, List<DescribeTransactionsResponse.Topic> topics) {
        return topics.stream()
                .filter(topic -> access.sees(AclOperation.DESCRIBE, ResourceType.TOPIC, topic.topic())).toList();
    }

    static Screened list(Access access, ListTransactionsRequest question) {
        return Screened.part(question, ListTransactionsResponse.class,
                answer -> answer.withTransactionStates(answer.transactionStates().stream()
                        .filter(it -> access.sees(
                                AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, it.transactionalId()))
                        .toList()));
    }
}
