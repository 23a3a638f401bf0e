package moldau.broker.mirror;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import moldau.base.Printable;
import moldau.log.TopicPartition;
import moldau.state.share.ShareProgress;
import moldau.state.share.ShareStateCopy;
import moldau.wire.WireReader;
import moldau.wire.batch.Batch;
import moldau.wire.message.ListGroupsRequest;
import moldau.wire.message.ListGroupsResponse;
import moldau.wire.message.OffsetFetchRequest;
import moldau.wire.message.OffsetFetchResponse;

/// Reads the committed offsets of groups, from either cluster.
final class GroupOffsetReader {
    /// The last version that asks for one group. Apache Kafka 2.8 has no later one.
    private static final int ONE_GROUP = 7;
    /// A link sends so many requests without waiting for a response, so they take one round trip.
    private static final int AT_ONCE = 250;

    private GroupOffsetReader() {}

    /// @param isShare whether it is the start offset of a share group
    /// @param state of a share group's records from `offset` on; null if it is not known
    /// @param isMirrored whether a mirror has set it, and not a consumer or an operator
    record Committed(
            long offset, int leaderEpoch, String metadata, boolean isShare, ShareProgress state, boolean isMirrored) {
        /// Returns this offset as the mirror commits it: clamped to the log's range from `start` to `end`, without a
        /// leader epoch.
        Committed within(long start, long end) {
            long inside = Math.clamp(offset, start, end);
            ShareProgress kept = state == null ? null : ShareStateCopy.read(stateBytes(), inside, end);
            return new Committed(kept == null ? inside : kept.start(), Batch.NO_LEADER_EPOCH,
                    inside == offset ? metadata : "", isShare, kept, true);
        }

        byte[] stateBytes() {
            return state == null ? WireReader.NO_BYTES : ShareStateCopy.write(state);
        }

        /// Whether a consumer finds no difference between the two.
        boolean isSameAs(Committed other) {
            return other != null && offset == other.offset && leaderEpoch == other.leaderEpoch
                    && metadata.equals(other.metadata);
        }
    }

    /// Returns the offsets that all groups have for the topics that `isWanted` accepts, by group.
    ///
    /// @param isStable whether an offset that a transaction is committing counts as a problem
    static CompletableFuture<Map<String, Map<TopicPartition, Committed>>> all(
            BrokerCalls cluster, Predicate<String> isWanted, boolean isStable, MirrorNotes notes) {
        var found = new TreeMap<String, Map<TopicPartition, Committed>>();
        return LoopFutures.each(cluster.brokers(), Integer.MAX_VALUE, broker -> LoopFutures.noting(
                list(cluster, broker).thenCompose(groups -> LoopFutures.each(groups, AT_ONCE, group -> {
                    var read = group.groupType().equalsIgnoreCase("share")
                            ? ShareStarts.read(cluster, broker, group.groupId(), isWanted)
                            : of(cluster, broker, group.groupId(), isWanted, isStable);
                    return LoopFutures.noting(read.thenAccept(offsets -> {
                        if (!offsets.isEmpty()) found.put(group.groupId(), offsets);
                    }), notes::problem);
                })), notes::problem)).thenApply(_ -> found);
    }

    /// Returns the groups that one broker coordinates.
    static CompletableFuture<List<ListGroupsResponse.Group>> list(BrokerCalls cluster, int broker) {
        return cluster.ask(broker, ListGroupsRequest.DEFAULT, ListGroupsResponse.class).thenApply(listed -> {
            MirrorFailure.check(listed.errorCode(), "the groups of broker " + broker);
            return listed.groups();
        });
    }

    static CompletableFuture<Map<TopicPartition, Committed>> of(
            BrokerCalls cluster, int coordinator, String group, Predicate<String> isWanted, boolean isStable) {
        var request = OffsetFetchRequest.DEFAULT.withGroupId(group).withTopics(null).withRequireStable(isStable)
                .withMarksMirrored(cluster instanceof TargetCluster);
        return cluster.ask(coordinator, request, ONE_GROUP, OffsetFetchResponse.class).thenApply(answer -> {
            String what = "the offsets of group " + Printable.escape(group);
            MirrorFailure.check(answer.errorCode(), what);
            var offsets = new LinkedHashMap<TopicPartition, Committed>();
            for (OffsetFetchResponse.Topic topic : answer.topics()) {
                if (!isWanted.test(topic.name())) continue;
                for (OffsetFetchResponse.Partition row : topic.partitions()) {
                    MirrorFailure.check(row.errorCode(), what);
                    if (row.committedOffset() < 0) continue;
                    offsets.put(new TopicPartition(topic.name(), row.partitionIndex()), new Committed(
                            row.committedOffset(), row.committedLeaderEpoch(), Objects.toString(row.metadata(), ""),
                            false, null, row.isMirrored()));
                }
            }
            return offsets;
        });
    }
}
