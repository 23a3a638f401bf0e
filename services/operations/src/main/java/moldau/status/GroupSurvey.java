package moldau.status;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import moldau.client.Consumer;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.Committed;
import moldau.wire.message.DescribeClusterResponse;

/// Gathers the lag of all groups, for a caller that polls every ten seconds. A coordinator that computes the lag of its
/// groups is asked for the sums. The offsets are fetched only from the others, such as Apache Kafka. Not thread-safe.
public final class GroupSurvey {

    private static final int LOOKS_IN_A_MINUTE = 6;
    /// Older figures say nothing about the present.
    private static final long AGE_MS_MAX = 30_000;
    private static final long UNKNOWN = -1;

    /// One group's lag and progress. Each figure is -1 if it is not known.
    ///
    /// @param lag in records, of all partitions
    /// @param knownLag the same without the unknown partitions, which must not hide that the others fall behind
    /// @param readPerSecond how fast the committed offsets have advanced since the previous poll
    /// @param behindMs the age of the oldest unread record. Above a minute, it may leave out partitions whose records
    ///     could not be read.
    /// @param leftMs how long until retention may delete that record; -1 also if it never does
    public record GroupStats(String group, boolean hasMembers, long lag, long knownLag, double readPerSecond,
            long behindMs, long leftMs) {

        public static GroupStats of(String group, boolean hasMembers, LagTotal total, double readPerSecond) {
            return new GroupStats(group, hasMembers, total.records(), total.knownRecords(), readPerSecond,
                    total.behindMs(), total.leftMs());
        }

        static GroupStats of(DescribeClusterResponse.GroupLag it) {
            return new GroupStats(it.groupId(), it.hasMembers(), it.lag(), Math.max(it.lag(), it.knownLag()),
                    it.readPerSecond(), it.behindMs(), it.leftMs());
        }

        public DescribeClusterResponse.GroupLag row() {
            return new DescribeClusterResponse.GroupLag(group, hasMembers, lag, readPerSecond, behindMs, leftMs,
                    lag < 0 ? knownLag : UNKNOWN);
        }
    }

    /// @param isWhole whether all brokers answered, so that a group that is not named is gone
    public record AllGroupStats(List<GroupStats> all, boolean isWhole) {
        public static final AllGroupStats UNKNOWN = new AllGroupStats(List.of(), false);
        public static final AllGroupStats NONE = new AllGroupStats(List.of(), true);
    }

    private final LagAges ages;
    private long beforeMs;
    private Map<String, GroupPosition> before = Map.of();

    /// @param consumers creates a new consumer with the given overrides of its settings
    public GroupSurvey(Function<Map<String, String>, Consumer> consumers) {
        this.ages = new LagAges(consumers, LOOKS_IN_A_MINUTE);
    }

    /// Measures all groups once. Blocks.
    ///
    /// @param brokers the ids of the running brokers
    public AllGroupStats look(ClusterAdmin admin, List<Integer> brokers) {
        var observations = admin.observations();
        var pages = EachBroker.pages(admin, brokers, observations.lags(""), each -> each.lagPage() == null
                || each.lagPage().next() == null ? null : observations.lags(each.lagPage().next()));
        var byName = new LinkedHashMap<String, GroupStats>();
        boolean isWhole = pages.size() == brokers.size();
        for (var each : pages.values().stream().flatMap(List::stream).map(it -> it.lagPage()).toList()) {
            if (each == null) continue;
            boolean isFresh = each.ageMs() <= AGE_MS_MAX;
            isWhole &= isFresh && each.isWhole();
            if (isFresh) each.groups().forEach(it -> byName.put(it.groupId(), GroupStats.of(it)));
        }
        AllGroupStats rest = measure(admin, List.copyOf(pages.keySet()),
                pages.keySet().stream().filter(each -> pages.get(each).getFirst().lagPage() == null).toList());
        rest.all.forEach(each -> byName.put(each.group, each));
        return new AllGroupStats(List.copyOf(byName.values()), isWhole && rest.isWhole);
    }

    private AllGroupStats measure(ClusterAdmin admin, List<Integer> brokers, List<Integer> coordinators) {
        var coordinated = CoordinatedGroups.at(admin, coordinators);
        Map<String, GroupPosition> groups = coordinated.positions();
        Map<TopicPartition, Long> ends = LagCount.ends(admin, groups.values());
        long sinceMs = System.currentTimeMillis() - beforeMs;
        beforeMs += sinceMs;
        // One poll cannot fetch a timestamp for every lagging group, so shuffle them to avoid starving any.
        var shuffled = new ArrayList<>(groups.values());
        Collections.shuffle(shuffled);
        Map<String, List<PartitionLag>> lags = LagCount.of(admin, shuffled, ends);
        ages.learn(admin, ends, lags.values().stream().flatMap(List::stream), brokers);
        List<GroupStats> all = shuffled.stream().map(each -> GroupStats.of(each.name(),
                !GroupPosition.isEmpty(each.group()),
                LagTotal.of(lags.get(each.name()).stream().map(ages::timed).toList()), readPerSecond(each, sinceMs)))
                .toList();
        before = groups;
        return new AllGroupStats(all, !coordinated.isPartial());
    }

    private double readPerSecond(GroupPosition group, long sinceMs) {
        GroupPosition was = before.get(group.name());
        if (was == null || sinceMs <= 0 || sinceMs > AGE_MS_MAX) return UNKNOWN;
        long read = 0;
        for (var each : group.offsets().entrySet()) {
            Committed earlier = was.offsets().get(each.getKey());
            if (earlier != null) read += Math.max(0, each.getValue().offset() - earlier.offset());
        }
        return read * 1e3 / sinceMs;
    }
}
