package moldau.streams.engine.run;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ListedOffset;
import moldau.client.net.Links;
import moldau.wire.Errors;

/// Looks up the leader epochs of partitions and their end offsets, to detect log truncation (KIP-320). The methods
/// block.
record LeaderEpochs(ClusterAdmin admin) {
    static final int UNKNOWN = -1;

    /// A store's last changelog offset, and a leader epoch in which the changelog contained that offset.
    record Mark(long offset, int epoch) {}

    Map<TopicPartition, Integer> current(Collection<TopicPartition> partitions) {
        return partitions.isEmpty() ? Map.of() : epochs(admin.offsets().at(latest(partitions)));
    }

    /// As [#current], but leaves out the partitions whose leaders are not available.
    Map<TopicPartition, Integer> available(Collection<TopicPartition> partitions) {
        return epochs(admin.offsets().ofReadyLeaders(latest(partitions), (byte) 0));
    }

    private static Map<TopicPartition, Long> latest(Collection<TopicPartition> partitions) {
        Map<TopicPartition, Long> wanted = new TreeMap<>();
        for (TopicPartition each : partitions) wanted.put(each, AdminOffsets.LATEST);
        return wanted;
    }

    private static Map<TopicPartition, Integer> epochs(Map<TopicPartition, ListedOffset> ends) {
        Map<TopicPartition, Integer> epochs = new TreeMap<>();
        ends.forEach((partition, end) -> epochs.put(partition, end.leaderEpoch()));
        return epochs;
    }

    /// Like [#hasLost(TopicPartition, Mark)], but sends a request only if the leader epoch has changed since the mark.
    boolean hasLost(TopicPartition partition, Mark mark, int currentEpoch) {
        return mark.epoch != currentEpoch && hasLost(partition, mark);
    }

    /// Whether the record at the mark's offset was truncated, according to OffsetForLeaderEpoch for the mark's epoch.
    /// Returns false if the leader cannot determine that.
    boolean hasLost(TopicPartition partition, Mark mark) {
        if (mark.offset < 0 || mark.epoch < 0) return false;
        Links links = admin.links();
        long beganMs = links.nowMs();
        while (true) {
            try {
                long end = endOf(partition, mark.epoch);
                return end >= 0 && end <= mark.offset;
            } catch (Refused | Unreachable failure) {
                short code = failure instanceof Refused refused ? refused.code() : Errors.NETWORK_EXCEPTION;
                if (code == Errors.UNSUPPORTED_VERSION) return false;
                if (!Errors.retriable(code)) throw failure;
                if (links.nowMs() - beganMs > links.timeoutMs() || !links.pauseForNews(beganMs)) {
                    throw new Unreachable(partition + " could not be checked for truncation: " + failure.getMessage());
                }
            }
        }
    }

    private long endOf(TopicPartition partition, int epoch) {
        var leader = Optional.ofNullable(admin.topics().find(partition.topic())).stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(each -> each.partitionIndex() == partition.partition() && each.leaderId() >= 0).findAny()
                .orElseThrow(() -> new Unreachable("it has no leader"));
        return admin.offsets().epochEndRequest(partition, epoch, leader.leaderEpoch()).awaitFrom(leader.leaderId());
    }
}
