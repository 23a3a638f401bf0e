package moldau.broker.mirror;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import moldau.base.Printable;
import moldau.base.fault.Malformed;
import moldau.broker.mirror.GroupOffsetReader.Committed;
import moldau.log.TopicPartition;
import moldau.state.share.ShareProgress;
import moldau.state.share.ShareStateCopy;
import moldau.wire.Errors;
import moldau.wire.batch.Batch;
import moldau.wire.message.AlterShareGroupOffsetsRequest;
import moldau.wire.message.AlterShareGroupOffsetsResponse;
import moldau.wire.message.DescribeShareGroupOffsetsRequest;
import moldau.wire.message.DescribeShareGroupOffsetsResponse;

/// Reads and sets the start offsets of share groups. Without them, a share group would begin anew in a promoted
/// topic, and repeat or skip records.
///
/// Moldau also tells the state of the records beyond the start offset. From other brokers, those that are finished are
/// delivered again. The request that sets an offset cannot carry the mirror's version. A late one can only make records
/// be delivered again, too.
public final class ShareStarts {
    private ShareStarts() {}

    /// Says what is not copied of a group whose source tells only start offsets.
    public static String withoutState(String group) {
        return "which records share group " + Printable.escape(group) + " has finished beyond its start offsets,"
                + " because the source does not tell. They are delivered again.";
    }

    static CompletableFuture<Map<TopicPartition, Committed>> read(
            BrokerCalls cluster, int coordinator, String group, Predicate<String> isWanted) {
        var request = new DescribeShareGroupOffsetsRequest(
                List.of(new DescribeShareGroupOffsetsRequest.Group(group, null, true)));
        return cluster.ask(coordinator, request, DescribeShareGroupOffsetsResponse.class).thenApply(answer -> {
            var starts = new LinkedHashMap<TopicPartition, Committed>();
            for (var each : answer.groups()) collect(cluster, each, isWanted, starts);
            return starts;
        });
    }

    private static void collect(BrokerCalls cluster, DescribeShareGroupOffsetsResponse.Group group,
            Predicate<String> isWanted, Map<TopicPartition, Committed> to) {
        if (group.errorCode() == Errors.GROUP_ID_NOT_FOUND || group.errorCode() == Errors.UNSUPPORTED_VERSION) return;
        String what = "the offsets of share group " + Printable.escape(group.groupId());
        MirrorFailure.check(group.errorCode(), what);
        for (DescribeShareGroupOffsetsResponse.Topic topic : group.topics()) {
            if (!isWanted.test(topic.topicName())) continue;
            for (int each : added(cluster, topic)) {
                to.put(new TopicPartition(topic.topicName(), each),
                        new Committed(0, Batch.NO_LEADER_EPOCH, "", true, ShareProgress.startingAt(0), true));
            }
            for (DescribeShareGroupOffsetsResponse.Partition row : topic.partitions()) {
                MirrorFailure.check(row.errorCode(), what);
                if (row.startOffset() < 0) continue;
                // The epoch is 0 until a member has read the partition, and a mirrored partition's epoch is higher.
                int epoch = row.leaderEpoch() > 0 ? row.leaderEpoch() : Batch.NO_LEADER_EPOCH;
                to.put(new TopicPartition(topic.topicName(), row.partitionIndex()),
                        new Committed(row.startOffset(), epoch, "", true, state(row, what), epoch < 0));
            }
        }
    }

    private static ShareProgress state(DescribeShareGroupOffsetsResponse.Partition row, String what) {
        try {
            return row.state() == null ? null : ShareStateCopy.read(row.state(), row.startOffset(), Long.MAX_VALUE);
        } catch (Malformed wrong) {
            throw new MirrorFailure(what + " cannot be read: " + wrong.getMessage());
        }
    }

    /// Whether the group's state here needs no update. Local members' progress is kept unless the source has per-record
    /// state.
    private static boolean isLevel(Committed here, Committed next) {
        return here != null && here.offset() == next.offset() && (Arrays.equals(here.stateBytes(), next.stateBytes())
                || !here.isMirrored() && next.stateBytes().length == 0);
    }

    /// Returns the partitions that the topic has gained while the group had no members. The group will read them from
    /// their first record. A copy of the group does not know that they are new, and may begin at their end.
    private static List<Integer> added(BrokerCalls cluster, DescribeShareGroupOffsetsResponse.Topic topic) {
        if (topic.partitions().isEmpty()) return List.of();
        var listed = new HashSet<Integer>();
        for (var row : topic.partitions()) listed.add(row.partitionIndex());
        return IntStream.range(0, cluster.partitionCount(topic.topicName())).filter(each -> !listed.contains(each))
                .boxed().toList();
    }

    /// @param stays whether the offset that the group has here stays
    /// @param refused is told if the group cannot get the offsets
    /// @return whether the group needs no second request for these offsets
    static CompletableFuture<Boolean> write(TargetCluster target, int coordinator, String group,
            Map<TopicPartition, Committed> wanted, BiPredicate<TopicPartition, Committed> stays,
            Consumer<String> refused) {
        return read(target, coordinator, group, _ -> true).thenCompose(present -> {
            var topics = new TreeMap<String, List<AlterShareGroupOffsetsRequest.Partition>>();
            wanted.forEach((partition, next) -> {
                Committed here = present.get(partition);
                if (isLevel(here, next) || stays.test(partition, here)) return;
                topics.computeIfAbsent(partition.topic(), _ -> new ArrayList<>())
                        .add(new AlterShareGroupOffsetsRequest.Partition(
                                partition.partition(), next.offset(), next.stateBytes(), Long.MAX_VALUE));
            });
            if (topics.isEmpty()) return CompletableFuture.completedFuture(true);
            var request = new AlterShareGroupOffsetsRequest(group, topics.entrySet().stream()
                    .map(each -> new AlterShareGroupOffsetsRequest.Topic(each.getKey(), each.getValue())).toList());
            return target.ask(coordinator, request, AlterShareGroupOffsetsResponse.class)
                    .thenApply(answer -> isDone(group, answer, refused));
        });
    }

    private static boolean isDone(String group, AlterShareGroupOffsetsResponse answer, Consumer<String> refused) {
        String offsets = "the offsets of share group " + Printable.escape(group);
        if (answer.errorCode() == Errors.NON_EMPTY_GROUP || answer.errorCode() == Errors.UNSUPPORTED_VERSION) {
            refused.accept(offsets + (answer.errorCode() == Errors.NON_EMPTY_GROUP ? ", which has members here"
                    : ", which is not enabled here"));
            return false;
        }
        MirrorFailure.check(answer.errorCode(), "cannot set " + offsets);
        for (AlterShareGroupOffsetsResponse.Topic topic : answer.responses()) {
            for (var row : topic.partitions()) MirrorFailure.check(row.errorCode(), "cannot set " + offsets);
        }
        return true;
    }
}
