package moldau.status;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.message.ListGroupsResponse;
import moldau.wire.message.MetadataResponse;

/// All groups at a moment, the one that is furthest behind first.
///
/// @param isWhole whether it is known by how much time they are behind
/// @param isPartial whether a coordinator did not respond, so that there may be more groups
public record GroupView(long atMs, List<Row> groups, boolean isWhole, boolean isPartial) {
    /// With more groups than this, the first view omits the time lag, so that it appears quickly.
    private static final int MANY = 100;
    /// A lag counts as rising after it has grown for this many samples, which take longer than the usual commit
    /// interval.
    private static final int RISING_MOMENTS = 3;
    private static final int URGENT = 5;
    private static final String OFFSETS_TOPIC = "__consumer_offsets";
    /// The protocol types of groups that consume records, unlike Connect's workers. A group without members may have an
    /// empty type.
    private static final List<String> READING_PROTOCOLS = List.of("", "consumer", "share", "streams");
    public static final TimeAxis AXIS = new TimeAxis(4_000);

    /// @param records the lag in records; -1 unless it is known for all partitions
    /// @param behindMs the age of the oldest unread record; 0 if there is none, -1 if unknown
    /// @param leftMs how long until retention may delete that record; -1 if it never does
    /// @param trend the recent samples of `behindMs`, the newest last; -1 where it is not known
    public record Row(
            String name, String kind, String state, List<String> topics, long records,
            long behindMs, long leftMs, long[] trend) {
        /// Whether the lag keeps growing. It must also be at its maximum, because a group that rarely commits has a
        /// sawtooth lag.
        public boolean isLagRising() {
            int last = trend.length - 1;
            for (int i = last - RISING_MOMENTS; i < last; i++) {
                if (trend[i] < 0 || trend[i + 1] <= trend[i]) return false;
            }
            return trend[last] - trend[last - RISING_MOMENTS] >= AXIS.stepMs()
                    && trend[last] == Arrays.stream(trend).max().orElseThrow();
        }

        /// Returns this row with its figures unknown, for a group whose coordinator does not respond.
        private Row unknown(int passed) {
            long[] moved = movedOn(this, passed);
            moved[TimeAxis.COUNT - 1] = TimeAxis.UNKNOWN;
            return new Row(name, kind, "Unknown", topics, TimeAxis.UNKNOWN, TimeAxis.UNKNOWN, Retention.NEVER, moved);
        }
    }

    /// Returns the groups of an earlier view without their figures.
    ///
    /// @param before null if there is none
    public static GroupView unknown(GroupView before) {
        long now = System.currentTimeMillis();
        return new GroupView(now, before == null ? List.of() : before.groups.stream()
                .map(each -> each.unknown(AXIS.between(before.atMs, now))).toList(), false, true);
    }

    /// Returns the groups that are furthest behind, and then those that retention will overtake first.
    public List<Row> mostUrgent() {
        Stream<Row> endangered = groups.stream().filter(each -> each.leftMs >= 0)
                .sorted(Comparator.comparingLong(Row::leftMs)).limit(URGENT);
        return Stream.concat(groups.stream().limit(URGENT), endangered).distinct().toList();
    }

    public static GroupView next(
            ClusterAdmin admin, WrittenAt writtenAt, Retention retention, TopicView topics, Outage outage,
            GroupView before) {
        var known = new HashMap<String, Row>();
        if (before != null) for (Row each : before.groups) known.put(each.name, each);
        long now = System.currentTimeMillis();
        List<Integer> brokers = outage.responding(topics.brokers());
        MetadataResponse.Topic offsets = topics.topic(OFFSETS_TOPIC);
        boolean isPartial = offsets == null ? !outage.silent().isEmpty()
                : TopicView.led(List.of(offsets), outage).size() < offsets.partitions().size();
        var coordinated = CoordinatedGroups.at(admin, brokers);
        Map<String, GroupPosition> groups = coordinated.positions();
        isPartial |= coordinated.isPartial();
        boolean isWhole = before != null || groups.size() <= MANY;
        Map<TopicPartition, Long> ends = topics.isWhole() ? topics.ends() : LagCount.ends(admin, groups.values());
        Map<String, List<PartitionLag>> lags = LagCount.of(admin, groups.values(), ends);
        var times = new LagTimes(writtenAt, retention);
        if (isWhole) times.learn(admin, lags.values().stream().flatMap(List::stream), brokers);
        var rows = new ArrayList<Row>();
        int passed = before == null ? TimeAxis.COUNT : AXIS.between(before.atMs, now);
        Set<String> described = topics.topics().stream().map(MetadataResponse.Topic::name).collect(Collectors.toSet());
        groups.forEach((name, each) -> {
            // A classic group's assignment also names topics that the caller may not describe.
            List<PartitionLag> visible = lags.get(name).stream()
                    .filter(lag -> lag.offset() >= 0 || described.contains(lag.partition().topic())).toList();
            rows.add(row(each.group(), times.added(visible, now), writtenAt, movedOn(known.get(name), passed)));
        });
        for (Row each : known.values()) {
            if (isPartial && !groups.containsKey(each.name)) rows.add(each.unknown(passed));
        }
        rows.sort(Comparator.comparingLong(Row::behindMs).reversed().thenComparing(Row::name));
        return new GroupView(now, rows, isWhole, isPartial);
    }

    /// Returns a group's lag series, shifted by the time steps that have passed.
    ///
    /// @param before null for a new group
    private static long[] movedOn(Row before, int moments) {
        long[] trend = new long[TimeAxis.COUNT];
        Arrays.fill(trend, TimeAxis.UNKNOWN);
        if (before != null) System.arraycopy(before.trend, moments, trend, 0, TimeAxis.COUNT - moments);
        return trend;
    }

    static Row row(ListGroupsResponse.Group group, List<PartitionLag> lags, WrittenAt writtenAt, long[] trend) {
        LagTotal total = LagTotal.of(lags);
        // Brokers leave out the offsets of topics that the caller may not describe, so no offsets do not mean no lag.
        boolean isHidden = lags.isEmpty() && READING_PROTOCOLS.contains(group.protocolType());
        // One refresh may not fetch the timestamps of all of a busy group's partitions. Those that it has fetched then
        // serve as a sample.
        boolean isSample = total.knownBehindMs() > 0 && lags.stream().filter(each -> each.behindMs() < 0)
                .allMatch(each -> each.needsRecordTime() && !writtenAt.isUnreadable(each.partition()));
        long behindMs = isHidden ? TimeAxis.UNKNOWN : isSample ? total.knownBehindMs() : total.behindMs();
        trend[TimeAxis.COUNT - 1] = behindMs;
        boolean mayBeMore = isHidden || LagScope.isHidden(group.protocolType(), group.groupState());
        return new Row(group.groupId(), group.groupType(), group.groupState(),
                lags.stream().map(each -> each.partition().topic()).distinct().toList(),
                mayBeMore ? TimeAxis.UNKNOWN : total.records(), behindMs, total.leftMs(), trend);
    }
}
