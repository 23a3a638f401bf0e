package moldau.broker.access;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import moldau.broker.config.DeadLetterTopics;
import moldau.broker.fetch.LogStates;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.acl.AclOperation;
import moldau.wire.message.DeleteRecordsRequest;
import moldau.wire.message.DeleteRecordsResponse;
import moldau.wire.message.DescribeProducersRequest;
import moldau.wire.message.DescribeProducersResponse;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListOffsetsResponse;
import moldau.wire.message.OffsetForLeaderEpochRequest;
import moldau.wire.message.OffsetForLeaderEpochResponse;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;

/// Authorizes the requests that write, read and delete records.
final class DataScreens {
    private static final int PRODUCE_IDS = 13;
    private static final int FETCH_IDS = 13;
    /// The position of the attributes in a record batch, and their transactional bit.
    private static final int ATTRIBUTES_AT = 21;
    private static final int TRANSACTIONAL = 1 << 4;

    private DataScreens() {}

    static Screened produce(Access access, ProduceRequest question) {
        boolean isRefused = isTransactional(question) && (question.transactionalId() == null
                || !access.mayTransact(AclOperation.WRITE, question.transactionalId()));
        short error = isRefused ? Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED : Errors.TOPIC_AUTHORIZATION_FAILED;
        Predicate<ProduceRequest.Topic> may = topic -> !isRefused && mayWrite(access, topic);
        var refused = new ArrayList<ProduceResponse.Topic>(0);
        var rest = Access.sift(question.topicData(), may, topic -> new ProduceResponse.Topic(
                topic.name(), topic.topicId(), topic.partitionData().stream()
                .map(each -> ProduceResponse.Partition.DEFAULT
                        .withIndex(each.index()).withErrorCode(error).withBaseOffset(-1))
                .toList()), refused);
        if (refused.isEmpty()) return Screened.all(question);
        if (rest.isEmpty()) return Screened.refused(ProduceResponse.DEFAULT.withResponses(refused));
        return Screened.part(question.withTopicData(rest), ProduceResponse.class,
                answer -> answer.withResponses(Access.both(answer.responses(), refused)));
    }

    /// A broker writes dead letters to topics that nobody has thought of, so `ClusterAction` is enough for those.
    private static boolean mayWrite(Access access, ProduceRequest.Topic topic) {
        String name = topic.name();
        if (access.version() >= PRODUCE_IDS) {
            if (!(access.image().topic(topic.topicId()) instanceof TopicImage known)) return true;
            name = known.name();
        }
        return DeadLetterTopics.isEnabled(access.image(), name) && access.sees(AclOperation.CLUSTER_ACTION)
                || access.mayTopic(AclOperation.WRITE, name);
    }

    /// Whether any batch is transactional. The request's transactional id does not decide this (KIP-679).
    private static boolean isTransactional(ProduceRequest question) {
        for (ProduceRequest.Topic topic : question.topicData()) {
            for (ProduceRequest.Partition each : topic.partitionData()) {
                ByteBuffer records = each.records();
                if (records == null || records.remaining() < ATTRIBUTES_AT + Short.BYTES) continue;
                if ((records.getShort(records.position() + ATTRIBUTES_AT) & TRANSACTIONAL) != 0) return true;
            }
        }
        return false;
    }

    /// Followers and the quorum need `ClusterAction`. A consumer's topics are checked when they are read, because an
    /// incremental fetch does not list all of them. This method only records a consumer's denials for the log.
    static Screened fetch(Access access, FetchRequest question) {
        if (access.isAtController()) {
            return access.may(AclOperation.CLUSTER_ACTION) ? Screened.all(question)
                    : Screened.refused(FetchResponse.DEFAULT.withErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED));
        }
        boolean isFollower = question.replicaId() >= 0
                || question.replicaState() != null && question.replicaState().replicaId() >= 0;
        if (isFollower) {
            return access.may(AclOperation.CLUSTER_ACTION) ? Screened.all(question)
                    : Screened.refused(refusal(question, access.version()));
        }
        boolean isRepair = question.replicaState() != null
                && question.replicaState().replicaId() == LogStates.INSPECTING_REPLICA;
        if (isRepair && access.admitAsReplica()) return Screened.all(question);
        for (FetchRequest.Topic topic : question.topics()) {
            if (access.version() >= FETCH_IDS) access.mayTopic(AclOperation.READ, topic.topicId());
            else access.mayTopic(AclOperation.READ, topic.topic());
        }
        return Screened.all(question);
    }

    private static FetchResponse refusal(FetchRequest question, int version) {
        return FetchResponse.DEFAULT.withResponses(question.topics().stream()
                .map(topic -> FetchResponse.Topic.DEFAULT
                        .withTopic(version < FETCH_IDS ? topic.topic() : "").withTopicId(topic.topicId())
                        .withPartitions(topic.partitions().stream()
                                .map(each -> FetchResponse.Partition.DEFAULT
                                        .withPartitionIndex(each.partition())
                                        .withErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED)
                                        .withHighWatermark(-1))
                                .toList()))
                .toList());
    }

    static Screened listOffsets(Access access, ListOffsetsRequest question) {
        // Only coordinators name the topics' ids. A broker could learn the offsets by fetching as a follower too.
        if (!question.topicIds().isEmpty() && access.sees(AclOperation.CLUSTER_ACTION)) return Screened.all(question);
        var refused = new ArrayList<ListOffsetsResponse.Topic>(0);
        var rest = Access.sift(question.topics(), topic -> access.mayTopic(AclOperation.DESCRIBE, topic.name()),
                topic -> new ListOffsetsResponse.Topic(topic.name(), topic.partitions().stream()
                        .map(each -> ListOffsetsResponse.Partition.DEFAULT
                                .withPartitionIndex(each.partitionIndex())
                                .withErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED))
                        .toList()), refused);
        if (refused.isEmpty()) return Screened.all(question);
        return Screened.part(question.withTopics(rest), ListOffsetsResponse.class,
                answer -> answer.withTopics(Access.both(answer.topics(), refused)));
    }

    /// Followers need `ClusterAction`, and consumers need `Describe` on each topic.
    static Screened leaderEpoch(Access access, OffsetForLeaderEpochRequest question) {
        if (access.sees(AclOperation.CLUSTER_ACTION)) return Screened.all(question);
        var refused = new ArrayList<OffsetForLeaderEpochResponse.Topic>(0);
        var rest = Access.sift(question.topics(), topic -> access.mayTopic(AclOperation.DESCRIBE, topic.topic()),
                topic -> new OffsetForLeaderEpochResponse.Topic(topic.topic(), topic.partitions().stream()
                        .map(each -> OffsetForLeaderEpochResponse.Partition.DEFAULT
                                .withPartition(each.partition())
                                .withErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED))
                        .toList()), refused);
        if (refused.isEmpty()) return Screened.all(question);
        return Screened.part(question.withTopics(rest), OffsetForLeaderEpochResponse.class,
                answer -> answer.withTopics(Access.both(answer.topics(), refused)));
    }

    static Screened deleteRecords(Access access, DeleteRecordsRequest question) {
        var refused = new ArrayList<DeleteRecordsResponse.Topic>(0);
        var rest = Access.sift(question.topics(), topic -> access.mayTopic(AclOperation.DELETE, topic.name()),
                topic -> new DeleteRecordsResponse.Topic(topic.name(), topic.partitions().stream()
                        .map(each -> new DeleteRecordsResponse.Partition(
                                each.partitionIndex(), -1, Errors.TOPIC_AUTHORIZATION_FAILED))
                        .toList()), refused);
        if (refused.isEmpty()) return Screened.all(question);
        return Screened.part(question.withTopics(rest), DeleteRecordsResponse.class,
                answer -> answer.withTopics(Access.both(answer.topics(), refused)));
    }

    static Screened describeProducers(Access access, DescribeProducersRequest question) {
        List<DescribeProducersResponse.Topic> refused = new ArrayList<>(0);
        var rest = Access.sift(question.topics(), topic -> access.mayTopic(AclOperation.READ, topic.name()),
                topic -> new DescribeProducersResponse.Topic(topic.name(), topic.partitionIndexes().stream()
                        .map(each -> DescribeProducersResponse.Partition.DEFAULT
                                .withPartitionIndex(each)
                                .withErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED))
                        .toList()), refused);
        if (refused.isEmpty()) return Screened.all(question);
        return Screened.part(question.withTopics(rest), DescribeProducersResponse.class,
                answer -> answer.withTopics(Access.both(answer.topics(), refused)));
    }
}
