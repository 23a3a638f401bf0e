package moldau.console.api;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.client.Admin;
import moldau.client.Groups;
import moldau.client.TopicPartition;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.ListGroupsResponse;

/// All groups at a moment, the one that is furthest behind first.
///
/// @param isWhole whether it is known by how much time they are behind
record GroupView(long atMs, List<Row> groups, boolean isWhole) {
    /// Of so many groups the names are told before anything else is known.
    private static final int MANY = 100;
    static final Moments AXIS = new Moments(4_000);

    /// @param records still to come
    /// @param behindMs how long ago the oldest of them was written; 0 if there is none, -1 if unknown
    /// @param leftMs how long until retention may delete the first of them; -1 if it does not
    /// @param trend `behindMs` at the last moments, the newest last; -1 where it is not known
    record Row(
            String name, String kind, String state, List<String> topics, long records,
            long behindMs, long leftMs, long[] trend) {}

    static GroupView next(
            Admin admin, WrittenAt writtenAt, Retention retention, TopicView topics, GroupView before) {
        var known = new HashMap<String, Row>();
        if (before != null) for (Row each : before.groups) known.put(each.name, each);
        long now = System.currentTimeMillis();
        var groups = new TreeMap<String, Groups.Progress>();
        for (DescribeClusterResponse.Broker broker : topics.cluster().brokers()) {
            for (Groups.Progress each : admin.groups().progressAt(broker.brokerId())) {
                groups.put(each.group().groupId(), each);
            }
        }
        boolean isWhole = before != null || groups.size() <= MANY;
        Map<TopicPartition, Long> ends = topics.isWhole() ? topics.ends() : GroupLag.ends(admin, groups.values());
        var oldest = new HashMap<TopicPartition, TreeSet<Long>>();
        for (Groups.Progress each : groups.values()) {
            each.committed().forEach((at, offset) -> {
                if (ends.getOrDefault(at, -1L) > offset.offset()) {
                    oldest.computeIfAbsent(at, _ -> new TreeSet<>()).add(offset.offset());
                }
            });
        }
        if (isWhole) {
            writtenAt.learn(oldest);
            retention.learn(admin, oldest.keySet(), topics.brokers());
        }
        var rows = new ArrayList<Row>();
        int passed = before == null ? Moments.COUNT : AXIS.between(before.atMs, now);
        groups.forEach((name, each) -> rows.add(
                row(each, ends, new Knowledge(writtenAt, retention), now, movedOn(known.get(name), passed))));
        rows.sort(Comparator.comparingLong(Row::behindMs).reversed().thenComparing(Row::name));
        return new GroupView(now, rows, isWhole);
    }

    private record Knowledge(WrittenAt writtenAt, Retention retention) {}

    /// @param before null for a group that is new
    private static long[] movedOn(Row before, int moments) {
        long[] trend = new long[Moments.COUNT];
        Arrays.fill(trend, Moments.UNKNOWN);
        if (before != null) System.arraycopy(before.trend, moments, trend, 0, Moments.COUNT - moments);
        return trend;
    }

    private static Row row(
            Groups.Progress progress, Map<TopicPartition, Long> ends, Knowledge knowledge, long now, long[] trend) {
        ListGroupsResponse.Group group = progress.group();
        long leftMs = Retention.NEVER;
        long records = 0;
        long behindMs = 0;
        boolean hasUnknownEnd = false;
        var topics = new TreeSet<String>();
        for (var each : progress.committed().entrySet()) {
            topics.add(each.getKey().topic());
            long end = ends.getOrDefault(each.getKey(), -1L);
            hasUnknownEnd |= end < 0;
            if (end <= each.getValue().offset()) continue;
            records += end - each.getValue().offset();
            long written = knowledge.writtenAt.of(each.getKey(), each.getValue().offset());
            if (written < 0) continue;
            long age = Math.max(0, now - written);
            behindMs = Math.max(behindMs, age);
            long left = knowledge.retention.leftMs(each.getKey(), each.getValue().offset(), end, age);
            if (left >= 0) leftMs = leftMs < 0 ? left : Math.min(leftMs, left);
        }
        if ((records > 0 || hasUnknownEnd) && behindMs == 0) behindMs = Moments.UNKNOWN;
        trend[Moments.COUNT - 1] = behindMs;
        return new Row(group.groupId(), group.groupType(), group.groupState(),
                List.copyOf(topics), records, behindMs, leftMs, trend);
    }
}
