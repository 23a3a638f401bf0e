package moldau.status;

import static moldau.status.PartitionLag.UNKNOWN;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminShareOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.KeyedResults;
import moldau.wire.Errors;
import moldau.wire.message.DescribeShareGroupOffsetsResponse;

/// Counts the lags of share groups as [LagCount] defines them, with the same few requests for any number of groups.
final class QueueLags {
    private static final String RESET = "share.auto.offset.reset";
    private static final String BY_DURATION = "by_duration:";

    private final ClusterAdmin admin;
    private final KeyedResults<String, SortedMap<TopicPartition, AdminShareOffsets.Standing>> unfinished;
    private final KeyedResults<String, Map<TopicPartition, DescribeShareGroupOffsetsResponse.Partition>> due;
    /// The partitions in which each group has records to read, but no start offset.
    private final Map<String, List<TopicPartition>> unstarted;
    /// Each such group's `share.auto.offset.reset`, if the caller may describe it.
    private final Map<String, String> resets = new HashMap<>();
    /// Groups with the same `by_duration` share one lookup.
    private final Map<String, Map<TopicPartition, Long>> offsetsByReset = new HashMap<>();

    private QueueLags(ClusterAdmin admin, Map<String, List<PartitionLag>> ofLogs) {
        this.admin = admin;
        Map<String, List<TopicPartition>> behind = partitions(ofLogs, each -> each.records() > 0);
        var offsets = admin.shareOffsets();
        unfinished = offsets.offsets(behind.keySet(), behind::get).await();
        due = offsets.dueJobs(behind).await();
        unstarted = partitions(ofLogs, each -> each.records() > 0 && each.offset() < 0);
        admin.configs().describe(AdminConfigs.GROUP, unstarted.keySet(), List.of(RESET)).await().successes()
                .forEach((group, configs) ->
                        configs.forEach(each -> resets.put(group, each.value().strip().toLowerCase(Locale.ROOT))));
    }

    /// Turns the results of [LagCount#byOffsets] into the lags of share groups. Blocks.
    static Map<String, List<PartitionLag>> of(ClusterAdmin admin, Map<String, List<PartitionLag>> ofLogs) {
        var lags = new LinkedHashMap<>(ofLogs);
        lags.replaceAll(new QueueLags(admin, ofLogs)::ofGroup);
        return lags;
    }

    private static Map<String, List<TopicPartition>> partitions(
            Map<String, List<PartitionLag>> lags, Predicate<PartitionLag> isWanted) {
        var found = new LinkedHashMap<String, List<TopicPartition>>();
        lags.forEach((group, its) ->
                found.put(group, its.stream().filter(isWanted).map(PartitionLag::partition).toList()));
        found.values().removeIf(List::isEmpty);
        return found;
    }

    private List<PartitionLag> ofGroup(String group, List<PartitionLag> ofLog) {
        if (ofLog.stream().noneMatch(each -> each.records() > 0)) return ofLog;
        try {
            var itsUnfinished = unfinished.get(group);
            var itsDue = due.get(group);
            return ofLog.stream().map(each -> each.records() <= 0 ? each
                    : each.offset() < 0 ? from(firstOffset(resets.get(group), each), each)
                    : ofQueue(each, itsUnfinished.get(each.partition()), itsDue.get(each.partition()))).toList();
        } catch (Refused | Unreachable e) {
            if (e instanceof Unreachable silent && silent.isInterruption()) throw e;
            return ofLog.stream().map(each -> each.records() <= 0 ? each : counted(each, UNKNOWN, 0, UNKNOWN)).toList();
        }
    }

    /// Returns the offset that `share.auto.offset.reset` would select, or null if that setting is unknown.
    private Long firstOffset(String reset, PartitionLag lag) {
        if (reset == null) return null;
        if (!reset.startsWith(BY_DURATION)) return reset.equals("earliest") ? lag.next() : lag.end();
        long offset = offsetsByReset.computeIfAbsent(reset, this::offsetsAtDuration).get(lag.partition());
        return offset < 0 ? lag.end() : Math.min(offset, lag.end());
    }

    private Map<TopicPartition, Long> offsetsAtDuration(String reset) {
        long backMs = TimeUnit.MILLISECONDS.convert(Duration.parse(reset.substring(BY_DURATION.length())));
        List<TopicPartition> partitions = unstarted.keySet().stream().filter(each -> reset.equals(resets.get(each)))
                .flatMap(each -> unstarted.get(each).stream()).toList();
        return admin.offsets().at(partitions, Math.max(0, System.currentTimeMillis() - backMs));
    }

    private static PartitionLag ofQueue(
            PartitionLag lag, AdminShareOffsets.Standing unfinished, DescribeShareGroupOffsetsResponse.Partition due) {
        boolean hasFailed = unfinished == null || due != null && due.errorCode() != Errors.NONE;
        if (hasFailed) return counted(lag, UNKNOWN, 0, UNKNOWN);
        if (due != null && due.dueJobs() >= 0) return counted(lag, due.dueJobs(), due.waitingJobs(), due.oldestDueMs());
        return counted(lag, Math.min(lag.records(), unfinished.lag()), 0, UNKNOWN);
    }

    /// Recomputes the lag from the offset `first`. If `first` is null, the lag is unknown.
    private static PartitionLag from(Long first, PartitionLag lag) {
        if (first == null) return counted(lag, UNKNOWN, 0, UNKNOWN);
        var moved = new PartitionLag(lag.partition(), lag.offset(), first, lag.end(), UNKNOWN, 0, UNKNOWN, UNKNOWN);
        return counted(moved, lag.end() - first, 0, UNKNOWN);
    }

    private static PartitionLag counted(PartitionLag lag, long records, long notDue, long behindMs) {
        return new PartitionLag(lag.partition(), lag.offset(), lag.next(), lag.end(), records, notDue,
                records == 0 ? 0 : behindMs, UNKNOWN);
    }
}
