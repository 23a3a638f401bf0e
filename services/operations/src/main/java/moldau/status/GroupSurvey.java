package moldau.status;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import moldau.client.Admin;
import moldau.client.Consumer;
import moldau.client.Groups;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;

/// Measures the lag of all groups, for a caller that polls every few seconds indefinitely. No record is fetched for a
/// group that keeps up: its time lag is estimated from the end offsets of the previous polls. Not thread-safe.
public final class GroupSurvey {
    /// After a longer pause between polls, the earlier end offsets are discarded as too old for estimates.
    private static final long PAUSE_MS = 30_000;
    /// How many polls' end offsets are kept. They must cover a healthy Streams application, which commits only every 30
    /// seconds.
    private static final int LOOKS_MAX = 6;
    /// A small fetch size, since one record per partition is enough. A broker still returns a first batch that is
    /// larger.
    private static final Map<String, String> LITTLE = Map.of("max.partition.fetch.bytes", "16384");
    private static final long UNKNOWN = -1;

    /// One group's lag and progress. Each figure is -1 if it is not known.
    ///
    /// @param lag in records
    /// @param readPerSecond how fast the committed offsets have advanced since the previous poll
    /// @param behindMs the age of the oldest unread record. Above a minute, it may leave out partitions whose records
    ///     could not be read.
    /// @param leftMs how long until retention may delete that record; -1 also if it never does
    public record GroupStats(
            String group, boolean hasMembers, long lag, double readPerSecond, long behindMs, long leftMs) {}

    /// @param isWhole whether all brokers answered, so that a group that is not named is gone
    public record AllGroupStats(List<GroupStats> all, boolean isWhole) {
        public static final AllGroupStats UNKNOWN = new AllGroupStats(List.of(), false);
        public static final AllGroupStats NONE = new AllGroupStats(List.of(), true);
    }

    private record Ends(long atMs, Map<TopicPartition, Long> all) {}

    private final LagTimes times;
    /// The end offsets at the last polls, the oldest first.
    private final ArrayDeque<Ends> trail = new ArrayDeque<>();
    private Map<String, GroupPosition> before = Map.of();

    /// @param consumers creates a new consumer with the given overrides of its settings
    public GroupSurvey(Function<Map<String, String>, Consumer> consumers) {
        this.times = new LagTimes(new WrittenAt(() -> consumers.apply(LITTLE)), new Retention());
    }

    /// Measures all groups once. Blocks.
    ///
    /// @param brokers the ids of the running brokers
    public AllGroupStats look(Admin admin, List<Integer> brokers) {
        var groups = new HashMap<String, GroupPosition>();
        boolean isWhole = true;
        for (int broker : brokers) {
            try {
                for (GroupPosition each : GroupPosition.allAt(admin, broker)) groups.put(each.name(), each);
            } catch (Unreachable _) {
                isWhole = false;
            }
        }
        Map<TopicPartition, Long> ends = LagCount.ends(admin, groups.values());
        var now = new Ends(System.currentTimeMillis(), ends);
        long sinceMs = trail.isEmpty() ? 0 : now.atMs - trail.getLast().atMs;
        if (sinceMs < 0 || sinceMs > PAUSE_MS) trail.clear();
        // One poll cannot fetch a timestamp for every lagging group, so shuffle them to avoid starving any.
        var shuffled = new ArrayList<>(groups.values());
        Collections.shuffle(shuffled);
        Map<String, List<PartitionLag>> lags = LagCount.of(admin, shuffled, ends);
        times.learn(admin, lags.values().stream().flatMap(List::stream)
                .filter(each -> isOlderThanTrail(each.partition(), each.next())), brokers);
        var fares = new ArrayList<GroupStats>();
        for (GroupPosition each : groups.values()) fares.add(fare(each, lags.get(each.name()), now));
        before = groups;
        trail.add(now);
        if (trail.size() > LOOKS_MAX) trail.remove();
        return new AllGroupStats(fares, isWhole);
    }

    private GroupStats fare(GroupPosition group, List<PartitionLag> lags, Ends now) {
        LagTotal total = LagTotal.of(lags.stream()
                .map(each -> each.timed(lag -> writtenMs(lag, now), times.retention(), now.atMs)).toList());
        return new GroupStats(group.name(), !GroupPosition.isEmpty(group.group()), total.records(),
                readPerSecond(group, now), total.hasUnknownLag() ? UNKNOWN : total.behindMs(), total.leftMs());
    }

    private boolean isOlderThanTrail(TopicPartition partition, long offset) {
        for (Ends each : trail) if (each.all.containsKey(partition)) return offset < each.all.get(partition);
        return false;
    }

    private long writtenMs(PartitionLag lag, Ends now) {
        TopicPartition partition = lag.partition();
        long offset = lag.next();
        Ends later = now;
        for (Ends each : trail.reversed()) {
            Long was = each.all.get(partition);
            if (was == null) continue;
            if (offset >= was) {
                // Interpolate, assuming that records arrived at a constant rate between the two polls.
                double part = (offset - was + 0.5) / (later.all.get(partition) - was);
                return each.atMs + (long) (part * (later.atMs - each.atMs));
            }
            later = each;
        }
        return times.writtenMs(lag);
    }

    private double readPerSecond(GroupPosition group, Ends now) {
        GroupPosition was = before.get(group.group().groupId());
        long sinceMs = trail.isEmpty() ? 0 : now.atMs - trail.getLast().atMs;
        if (was == null || sinceMs == 0) return UNKNOWN;
        long read = 0;
        for (var each : group.offsets().entrySet()) {
            Groups.Committed earlier = was.offsets().get(each.getKey());
            if (earlier != null) read += Math.max(0, each.getValue().offset() - earlier.offset());
        }
        return read * 1e3 / sinceMs;
    }
}
