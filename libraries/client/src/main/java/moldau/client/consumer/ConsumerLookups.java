package moldau.client.consumer;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import moldau.client.TopicPartition;
import moldau.client.common.Cluster;
import moldau.client.common.PartitionInfo;
import moldau.client.config.ConsumerSettings;
import moldau.client.config.Given;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ListedOffset;
import moldau.client.engine.consumer.TopicRefusal;
import moldau.client.net.ClusterView;
import moldau.wire.Errors;

/// A consumer's lookups of offsets and metadata, which do not depend on its assignment.
final class ConsumerLookups {
    private final ClusterAdmin admin;
    private final BlockingCalls patience;
    private final byte isolation;
    private final boolean makesTopics;

    ConsumerLookups(ClusterAdmin admin, BlockingCalls patience, Given given) {
        this.admin = admin;
        this.patience = patience;
        this.isolation = (byte) (given.get(ConsumerSettings.ISOLATION_LEVEL).equals("read_committed") ? 1 : 0);
        this.makesTopics = given.get(ConsumerSettings.ALLOW_AUTO_CREATE_TOPICS);
    }

    /// Fetches committed offsets. A partition without one maps to null.
    Map<TopicPartition, OffsetAndMetadata> committed(
            String groupId, Set<TopicPartition> partitions, Duration timeout) {
        if (partitions.isEmpty()) return Map.of();
        List<TopicPartition> asked = List.copyOf(partitions);
        var all = patience.ask(timeout, "committed offsets",
                () -> admin.groupOffsets().committedStable(groupId, asked));
        var found = new HashMap<TopicPartition, OffsetAndMetadata>();
        for (TopicPartition each : partitions) {
            var committed = all.get(each);
            found.put(each, committed == null ? null : new OffsetAndMetadata(
                    committed.offset(), epoch(committed.leaderEpoch()), committed.metadata()));
        }
        return found;
    }

    /// Finds the first record at or after the given time in each partition. A partition without one maps to null.
    Map<TopicPartition, OffsetAndTimestamp> offsets(Map<TopicPartition, Long> times, Duration timeout) {
        var found = new HashMap<TopicPartition, OffsetAndTimestamp>();
        for (TopicPartition each : times.keySet()) found.put(each, null);
        var positions = positions(times, timeout, "the offsets for the timestamps");
        positions.forEach((partition, at) -> found.put(partition, at.offset() < 0 ? null
                : new OffsetAndTimestamp(at.offset(), at.timestampMs(), epoch(at.leaderEpoch()))));
        return found;
    }

    /// @param edge [AdminOffsets#EARLIEST] or [AdminOffsets#LATEST]
    Map<TopicPartition, Long> edges(Collection<TopicPartition> partitions, long edge, Duration timeout) {
        var wanted = new HashMap<TopicPartition, Long>();
        for (TopicPartition each : partitions) wanted.put(each, edge);
        var found = new HashMap<TopicPartition, Long>();
        positions(wanted, timeout, edge == AdminOffsets.EARLIEST ? "first offsets" : "end offsets")
                .forEach((partition, at) -> found.put(partition, at.offset()));
        return found;
    }

    /// Looks up offsets. With a timeout of zero, it returns an empty map instead of failing.
    private Map<TopicPartition, ListedOffset> positions(
            Map<TopicPartition, Long> wanted, Duration timeout, String what) {
        if (wanted.isEmpty() || timeout.isZero()) return Map.of();
        Map<TopicPartition, Long> copy = Map.copyOf(wanted);
        return patience.ask(timeout, what, () -> admin.offsets().at(copy, isolation));
    }

    private static Optional<Integer> epoch(int epoch) {
        return epoch < 0 ? Optional.empty() : Optional.of(epoch);
    }

    Cluster topics(Duration timeout) {
        return patience.ask(timeout, "its topics", () -> ClusterView.of(admin.topics().withBrokers(null)));
    }

    /// @return empty if there is no such topic
    List<PartitionInfo> partitions(String topic, Duration timeout) {
        return patience.ask(timeout, "the partitions of " + topic, () -> {
            var answer = admin.links().metadata(List.of(topic), makesTopics);
            for (var each : answer.topics()) {
                short error = each.errorCode();
                if (error != Errors.NONE && error != Errors.UNKNOWN_TOPIC_OR_PARTITION) {
                    throw TopicRefusal.of(error, topic);
                }
            }
            return ClusterView.of(answer).partitionsForTopic(topic);
        });
    }
}
