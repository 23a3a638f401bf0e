package moldau.cli.mirror;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.BulkCall;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.KeyedResults;
import moldau.client.net.Wait;
import moldau.wire.mirror.TopicMirror;

/// Where the logs of many partitions start and end in both clusters of a mirror. A partition that cannot be looked up
/// fails alone.
final class BothLogs {
    private static final long PAUSE_MS_MAX = 2_000;

    private final Map<TopicPartition, RuntimeException> failures = new HashMap<>();
    private final Map<TopicPartition, Range> ranges = new LinkedHashMap<>();

    /// @param start the first offset that both clusters still have
    /// @param ourEnd where the records that were copied end
    record Range(long start, long ourEnd, long theirEnd) {
        long commonEnd() {
            return Math.min(ourEnd, theirEnd);
        }
    }

    BothLogs(ClusterAdmin source, ClusterAdmin target, ClusterTopics local, List<TopicPartition> partitions) {
        Map<String, String> promotions = local.promotions();
        Map<Boolean, List<TopicPartition>> byPromoted = partitions.stream()
                .collect(Collectors.partitioningBy(each -> promotions.containsKey(each.topic())));
        // The source is asked second, or a copy that grows meanwhile would seem to be ahead of it.
        Map<TopicPartition, Long> ourEnds = found(ends(target, byPromoted.get(false)));
        ourEnds.putAll(found(copiedEnds(target, promotions, byPromoted.get(true))));
        Map<TopicPartition, Long> theirEnds = found(ends(source, ourEnds.keySet()));
        Map<TopicPartition, Long> ourStarts = found(offsets(target, theirEnds.keySet(), AdminOffsets.EARLIEST));
        found(offsets(source, ourStarts.keySet(), AdminOffsets.EARLIEST)).forEach((each, theirStart) -> ranges.put(each,
                new Range(Math.max(ourStarts.get(each), theirStart), ourEnds.get(each), theirEnds.get(each))));
    }

    /// Returns the partitions that have not failed, in order.
    Map<TopicPartition, Range> ranges() {
        return ranges;
    }

    /// @return null if the partition has its range
    RuntimeException failure(TopicPartition partition) {
        return failures.get(partition);
    }

    /// Looks up where these partitions end in one cluster.
    static KeyedResults<TopicPartition, Long> ends(ClusterAdmin cluster, Collection<TopicPartition> partitions) {
        return offsets(cluster, partitions, AdminOffsets.LATEST);
    }

    private static KeyedResults<TopicPartition, Long> offsets(
            ClusterAdmin cluster, Collection<TopicPartition> partitions, long which) {
        return patiently(cluster, cluster.offsets().list(partitions, _ -> which, (byte) 0).map((_, it) -> it.offset()));
    }

    /// Finds where the source's records end in promoted partitions, which is where the first epoch of their own begins.
    private static KeyedResults<TopicPartition, Long> copiedEnds(
            ClusterAdmin target, Map<String, String> promotions, List<TopicPartition> partitions) {
        return patiently(target, target.offsets()
                .epochEnds(partitions, each -> TopicMirror.firstOwnEpoch(promotions.get(each.topic())) - 1)
                .map((_, end) -> Math.max(0, end)));
    }

    private Map<TopicPartition, Long> found(KeyedResults<TopicPartition, Long> results) {
        failures.putAll(results.failures());
        return new TreeMap<>(results.successes());
    }

    /// A leader that has just stopped is replaced within the client's timeout.
    private static KeyedResults<TopicPartition, Long> patiently(
            ClusterAdmin cluster, BulkCall<TopicPartition, Long> call) {
        Wait wait = cluster.waiting().upTo(cluster.timeoutMs()).doublingTo(PAUSE_MS_MAX);
        while (true) {
            KeyedResults<TopicPartition, Long> results = call.await();
            try {
                results.accepted();
                return results;
            } catch (Unreachable _) {
                if (!wait.again()) return results;
            }
        }
    }
}
