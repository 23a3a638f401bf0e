package moldau.broker.mirror;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import moldau.base.Printable;
import moldau.log.TopicPartition;
import moldau.wire.message.ListGroupsRequest;
import moldau.wire.message.ListGroupsResponse;
import moldau.wire.message.OffsetFetchRequest;
import moldau.wire.message.OffsetFetchResponse;

/// Reads the committed offsets of groups, from either cluster.
final class GroupOffsetReader {
    /// The last version that asks for one group. Apache Kafka 2.8 has no later one.
    private static final int ONE_GROUP = 7;
    private static final int AT_ONCE = 50;

    private GroupOffsetReader() {}

    record Committed(long offset, int leaderEpoch, String metadata) {}

    /// Returns the offsets that all groups have for the topics that `isWanted` accepts, by group.
    ///
    /// @param isStable whether an offset that a transaction is committing counts as a problem
    static CompletableFuture<Map<String, Map<TopicPartition, Committed>>> all(
            BrokerCalls cluster, Predicate<String> isWanted, boolean isStable, MirrorNotes notes) {
        var found = new TreeMap<String, Map<TopicPartition, Committed>>();
        var shares = new TreeSet<String>();
        return Steps.each(cluster.brokers(), Integer.MAX_VALUE, broker -> Steps.noting(
                cluster.ask(broker, ListGroupsRequest.DEFAULT, ListGroupsResponse.class).thenCompose(listed -> {
                    MirrorFailure.check(listed.errorCode(), "the groups of broker " + broker);
                    var groups = new ArrayList<String>();
                    for (ListGroupsResponse.Group each : listed.groups()) {
                        (each.groupType().equalsIgnoreCase("share") ? shares : groups).add(each.groupId());
                    }
                    return Steps.each(groups, AT_ONCE, group -> Steps.noting(
                            of(cluster, broker, group, isWanted, isStable).thenAccept(offsets -> {
                                if (!offsets.isEmpty()) found.put(group, offsets);
                            }), notes::problem));
                }), notes::problem)).thenApply(_ -> {
                    if (!shares.isEmpty()) notes.notCopied("the progress of share groups: " + MirrorNotes.some(shares));
                    return found;
                });
    }

    static CompletableFuture<Map<TopicPartition, Committed>> of(
            BrokerCalls cluster, int coordinator, String group, Predicate<String> isWanted, boolean isStable) {
        var request = OffsetFetchRequest.DEFAULT.withGroupId(group).withTopics(null).withRequireStable(isStable);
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
                            row.committedOffset(), row.committedLeaderEpoch(), Objects.toString(row.metadata(), "")));
                }
            }
            return offsets;
        });
    }
}
