package moldau.state.group.offsets;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import moldau.base.NotReplayed;
import moldau.base.Saturating;
import moldau.state.Decision;
import moldau.state.Transaction;
import moldau.state.group.classic.ClassicGroup;
import moldau.state.group.classic.Members;
import moldau.state.group.common.Caller;
import moldau.state.group.common.Group;
import moldau.state.group.common.GroupLimits;
import moldau.state.group.common.GroupRecord;
import moldau.state.group.common.GroupState;
import moldau.state.group.common.Groups;
import moldau.state.group.common.Records;
import moldau.state.group.common.Topics;
import moldau.state.group.consumer.ConsumerGroup;
import moldau.state.group.consumer.ConsumerMember;
import moldau.state.group.offsets.Offsets.Partition;
import moldau.state.group.share.ShareGroup;
import moldau.state.group.streams.StreamsGroup;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.OffsetCommitRequest;
import moldau.wire.message.OffsetCommitResponse;
import moldau.wire.message.TxnOffsetCommitRequest;
import moldau.wire.message.TxnOffsetCommitResponse;
import moldau.wire.record.OffsetCommitValue;

/// OffsetCommit, and TxnOffsetCommit, whose offsets count when the transaction commits.
public final class Commits {
    /// Topics are named by their ids since.
    private static final int TOPIC_IDS_SINCE = 10;
    /// An unknown group is called that since; before, its generation is called wrong.
    private static final int GROUP_NOT_FOUND_SINCE = 9;
    /// The first version in which a member's epoch can be meant.
    private static final int MEMBER_EPOCHS_SINCE = 9;
    /// In transactions topics are named by their ids since, and an unknown group and an old epoch are
    /// called that (KIP-1319); before, generations are called wrong.
    private static final int TRANSACTIONAL_EPOCHS_SINCE = 6;

    private final GroupLimits limits;
    private final Groups groups;
    private final Offsets offsets;
    private final Topics topics;
    private final KeptOffsets kept;
    private final FormerTopics formerTopics;
    @NotReplayed("Members connect to the new leader.")
    private final OvertakenCommits overtaken;

    public Commits(GroupLimits limits, Groups groups, Offsets offsets, Topics topics, KeptOffsets kept) {
        this.limits = limits;
        this.groups = groups;
        this.offsets = offsets;
        this.topics = topics;
        this.kept = kept;
        this.formerTopics = new FormerTopics(offsets, topics);
        this.overtaken = new OvertakenCommits(groups, offsets);
    }

    /// Whether someone may commit: for all partitions, or for those it has had for long enough. A commit of an older
    /// epoch may come late: it counts if the member has had all its partitions since then without a break (KIP-1251).
    private interface Right {
        short of(Uuid topic, int partition);

        static Right all(short error) {
            return (_, _) -> error;
        }
    }

    public Decision<GroupRecord, OffsetCommitResponse> commit(Caller caller, OffsetCommitRequest request) {
        Right right = check(caller, request);
        short error = Errors.NONE;
        for (OffsetCommitRequest.Topic topic : request.topics()) {
            String name = caller.version() >= TOPIC_IDS_SINCE ? topics.name(topic.topicId()) : topic.name();
            if (error == Errors.NONE) {
                error = firstRefusal(right, name, topic.partitions(), OffsetCommitRequest.Partition::partitionIndex);
            }
        }
        return commit(caller, request, error);
    }

    /// @param error that all partitions get
    private Decision<GroupRecord, OffsetCommitResponse> commit(
            Caller caller, OffsetCommitRequest request, short error) {
        var records = new ArrayList<GroupRecord>();
        var answered = new ArrayList<OffsetCommitResponse.Topic>(request.topics().size());
        for (OffsetCommitRequest.Topic topic : request.topics()) {
            answered.add(commit(caller, request, topic, error, records));
        }
        if (request.generationIdOrMemberEpoch() >= 0 && !records.isEmpty()) {
            dropThoseOfFormerTopics(records, caller.wallMs());
            // Should anybody still wait for the answer, this error makes it try again on a new connection.
            if (overtaken.isOvertaken(caller, request.groupId(), request.memberId(), records)) {
                return commit(caller, request, Errors.COORDINATOR_NOT_AVAILABLE);
            }
        }
        List<GroupRecord> first = kept.beforeCommitOf(records);
        if (!first.isEmpty()) return Decision.first(first, () -> commit(caller, request));
        return Decision.of(records, OffsetCommitResponse.DEFAULT.withTopics(answered));
    }

    private OffsetCommitResponse.Topic commit(
            Caller caller,
            OffsetCommitRequest request,
            OffsetCommitRequest.Topic topic,
            short error,
            List<GroupRecord> records) {
        boolean byId = caller.version() >= TOPIC_IDS_SINCE;
        String name = byId ? topics.name(topic.topicId()) : topic.name();
        Uuid id = byId ? topic.topicId() : topics.id(name);
        int partitionCount = name == null ? 0 : topics.partitionCount(name);
        long expireWallMs = request.retentionTimeMs() < 0
                ? -1
                : Saturating.plus(caller.wallMs(), request.retentionTimeMs());
        var partitions = new ArrayList<OffsetCommitResponse.Partition>(topic.partitions().size());
        for (OffsetCommitRequest.Partition each : topic.partitions()) {
            int index = each.partitionIndex();
            short own = name == null ? Errors.UNKNOWN_TOPIC_ID
                    : index < 0 || index >= partitionCount ? Errors.UNKNOWN_TOPIC_OR_PARTITION
                    : error != Errors.NONE ? error
                    : checkMetadata(each.committedMetadata());
            if (own == Errors.NONE) {
                OffsetCommitValue value = OffsetCommitValue.DEFAULT
                        .withOffset(each.committedOffset())
                        .withLeaderEpoch(each.committedLeaderEpoch())
                        .withIsMirrored(request.isMirrored())
                        .withMetadata(note(each.committedMetadata()))
                        .withCommitTimestamp(caller.wallMs())
                        .withExpireTimestamp(expireWallMs)
                        .withPartitionsKnown(partitionsKnown(request.groupId(), name, index))
                        .withTopicId(id);
                records.add(Records.offset(request.groupId(), name, index, value));
            }
            partitions.add(new OffsetCommitResponse.Partition(index, own));
        }
        return OffsetCommitResponse.Topic.DEFAULT
                .withName(topic.name())
                .withTopicId(topic.topicId())
                .withPartitions(partitions);
    }

    /// Only for members. A tool means the offset that it sets, whatever epoch it sends.
    private void dropThoseOfFormerTopics(List<GroupRecord> commit, long wallMs) {
        commit.removeIf(each -> formerTopics.isOfFormer((GroupRecord.Offset) each, wallMs));
    }

    /// A client reports a commit as failed if any partition is refused, so none of the others may be stored.
    ///
    /// @param topic null if its id is not known
    private <P> short firstRefusal(Right right, String topic, List<P> partitions, ToIntFunction<P> indexOf) {
        if (topic == null) return Errors.NONE;
        Uuid id = topics.id(topic);
        int partitionCount = topics.partitionCount(topic);
        for (P each : partitions) {
            int index = indexOf.applyAsInt(each);
            short error = index < 0 || index >= partitionCount ? Errors.NONE : right.of(id, index);
            if (error != Errors.NONE) return error;
        }
        return Errors.NONE;
    }

    private Right check(Caller caller, OffsetCommitRequest request) {
        int generation = request.generationIdOrMemberEpoch();
        return switch (groups.get(request.groupId())) {
            case null -> Right.all(generation < 0 ? Errors.NONE
                    : caller.version() >= GROUP_NOT_FOUND_SINCE ? Errors.GROUP_ID_NOT_FOUND
                    : Errors.ILLEGAL_GENERATION);
            case ConsumerGroup group -> {
                ConsumerMember member = group.member(request.memberId());
                boolean tooOld = member != null && !member.isClassic()
                        && caller.version() < MEMBER_EPOCHS_SINCE;
                yield tooOld
                        ? Right.all(Errors.UNSUPPORTED_VERSION)
                        : check(group, request.memberId(), generation, false);
            }
            case ShareGroup _ -> Right.all(Errors.GROUP_ID_NOT_FOUND);
            case StreamsGroup group ->
                    group.members().containsKey(request.memberId()) && caller.version() < MEMBER_EPOCHS_SINCE
                            ? Right.all(Errors.UNSUPPORTED_VERSION)
                            : check(group, request.memberId(), generation, false);
            case ClassicGroup group -> {
                short error = check(
                        group, request.memberId(), request.groupInstanceId(), generation, false);
                if (error == Errors.NONE && generation >= 0) {
                    group.member(request.memberId()).renew(caller.nowMs());
                }
                yield Right.all(error);
            }
            case Group other -> throw new AssertionError(other.type());
        };
    }

    /// To a consumer group without members anyone may commit who claims no membership; else its
    /// members, in their epoch.
    private static Right check(
            ConsumerGroup group, String memberId, int epoch, boolean transactional) {
        if (epoch < 0 && group.isEmpty()) return Right.all(Errors.NONE);
        if (epoch < 0 && memberId.isEmpty() && transactional) return Right.all(Errors.NONE);
        ConsumerMember member = group.member(memberId);
        if (member == null) return Right.all(Errors.UNKNOWN_MEMBER_ID);
        short tooOld = member.isClassic() ? Errors.ILLEGAL_GENERATION : Errors.STALE_MEMBER_EPOCH;
        if (epoch >= member.epoch()) return Right.all(epoch == member.epoch() ? Errors.NONE : tooOld);
        return (topic, partition) -> {
            int since = member.standing().since(topic, partition);
            return since < 0 || since > epoch ? tooOld : Errors.NONE;
        };
    }

    /// As for consumer groups; a member has a partition as long as it runs the task that reads it.
    private Right check(StreamsGroup group, String memberId, int epoch, boolean transactional) {
        if (epoch < 0 && (group.isEmpty() || memberId.isEmpty() && transactional)) return Right.all(Errors.NONE);
        if (!group.members().containsKey(memberId)) return Right.all(Errors.UNKNOWN_MEMBER_ID);
        int current = group.standing(memberId).epoch();
        if (epoch >= current) return Right.all(epoch == current ? Errors.NONE : Errors.STALE_MEMBER_EPOCH);
        return (topic, partition) -> group.hasRun(memberId, topics.name(topic), partition, epoch)
                ? Errors.NONE : Errors.STALE_MEMBER_EPOCH;
    }

    /// Who may commit: to an empty group anyone who claims no membership; else its members, in the
    /// current generation and knowing their partitions. Inside transactions, producers of old
    /// versions say nothing about membership and are let through.
    private static short check(
            ClassicGroup group,
            String memberId,
            String instanceId,
            int generation,
            boolean transactional) {
        if (generation < 0 && group.isEmpty()) return Errors.NONE;
        if (generation >= 0 || !memberId.isEmpty() || instanceId != null) {
            short error = Members.check(group, memberId, instanceId, generation);
            if (error != Errors.NONE) return error;
        } else if (!transactional) {
            return Errors.UNKNOWN_MEMBER_ID;
        }
        boolean unassigned = group.is(GroupState.COMPLETING) && !transactional;
        return unassigned ? Errors.REBALANCE_IN_PROGRESS : Errors.NONE;
    }

    private int partitionsKnown(String group, String topic, int index) {
        return limits.givesOffsets() ? LaterPartitions.known(offsets, topics, group, new Partition(topic, index)) : 0;
    }

    private short checkMetadata(String metadata) {
        boolean tooLarge = metadata != null && metadata.length() > limits.metadataBytesMax();
        return tooLarge ? Errors.OFFSET_METADATA_TOO_LARGE : Errors.NONE;
    }

    private static String note(String metadata) {
        return metadata == null ? "" : metadata;
    }

    public Decision<GroupRecord, TxnOffsetCommitResponse> commit(
            Caller caller, TxnOffsetCommitRequest request) {
        boolean knowsEpochs = caller.version() >= TRANSACTIONAL_EPOCHS_SINCE;
        Right right = check(request, knowsEpochs);
        short error = Errors.NONE;
        for (TxnOffsetCommitRequest.Topic topic : request.topics()) {
            String name = knowsEpochs ? topics.name(topic.topicId()) : topic.name();
            if (error == Errors.NONE) {
                error = firstRefusal(right, name, topic.partitions(), TxnOffsetCommitRequest.Partition::partitionIndex);
            }
        }
        var records = new ArrayList<GroupRecord>();
        var answered = new ArrayList<TxnOffsetCommitResponse.Topic>(request.topics().size());
        for (TxnOffsetCommitRequest.Topic topic : request.topics()) {
            String name = knowsEpochs ? topics.name(topic.topicId()) : topic.name();
            Uuid id = knowsEpochs ? topic.topicId() : topics.id(name);
            int partitionCount = name == null ? 0 : topics.partitionCount(name);
            var partitions = new ArrayList<TxnOffsetCommitResponse.Partition>();
            for (TxnOffsetCommitRequest.Partition each : topic.partitions()) {
                int index = each.partitionIndex();
                short own = name == null ? Errors.UNKNOWN_TOPIC_ID
                        : index < 0 || index >= partitionCount ? Errors.UNKNOWN_TOPIC_OR_PARTITION
                        : error != Errors.NONE ? transactional(error, knowsEpochs)
                        : checkMetadata(each.committedMetadata());
                if (own == Errors.NONE) {
                    OffsetCommitValue value = OffsetCommitValue.DEFAULT
                            .withOffset(each.committedOffset())
                            .withLeaderEpoch(each.committedLeaderEpoch())
                            .withMetadata(note(each.committedMetadata()))
                            .withCommitTimestamp(caller.wallMs())
                            .withPartitionsKnown(partitionsKnown(request.groupId(), name, index))
                            .withTopicId(id);
                    records.add(Records.offset(request.groupId(), name, index, value));
                }
                partitions.add(new TxnOffsetCommitResponse.Partition(index, own));
            }
            answered.add(new TxnOffsetCommitResponse.Topic(
                    topic.name(), topic.topicId(), partitions));
        }
        if (request.generationIdOrMemberEpoch() >= 0) dropThoseOfFormerTopics(records, caller.wallMs());
        List<GroupRecord> first = kept.beforeCommitOf(records);
        if (!first.isEmpty()) return Decision.first(first, () -> commit(caller, request));
        var producer = new Transaction(request.producerId(), request.producerEpoch());
        return Decision.of(records, TxnOffsetCommitResponse.DEFAULT.withTopics(answered))
                .withTransaction(producer);
    }

    private Right check(TxnOffsetCommitRequest request, boolean knowsEpochs) {
        int generation = request.generationIdOrMemberEpoch();
        return switch (groups.get(request.groupId())) {
            case null -> Right.all(generation < 0 ? Errors.NONE
                    : knowsEpochs ? Errors.GROUP_ID_NOT_FOUND
                    : Errors.ILLEGAL_GENERATION);
            case ConsumerGroup group -> check(group, request.memberId(), generation, true);
            case ShareGroup _ -> Right.all(Errors.GROUP_ID_NOT_FOUND);
            case StreamsGroup group -> check(group, request.memberId(), generation, true);
            case ClassicGroup group -> Right.all(check(
                    group, request.memberId(), request.groupInstanceId(), generation, true));
            case Group other -> throw new AssertionError(other.type());
        };
    }

    private static short transactional(short error, boolean knowsEpochs) {
        return error == Errors.STALE_MEMBER_EPOCH && !knowsEpochs ? Errors.ILLEGAL_GENERATION : error;
    }
}
