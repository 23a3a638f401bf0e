package moldau.console.api;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import moldau.client.Admin;
import moldau.client.Groups;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;

/// How all groups of a cluster fare, for who asks every few seconds for ever. No record is read for a group that
/// keeps up: when its next one was written follows from where the partition ended the time before. For one thread.
public final class GroupSurvey {
    /// Of an older look, the ends say too little.
    private static final long RECENT_MS = 30_000;
    private static final long UNKNOWN = -1;

    /// Each figure is -1 where it is not known.
    ///
    /// @param lag records still to come
    /// @param readPerSecond by how many its offsets went on since the look before
    /// @param behindMs how long ago the first record was written that it has not read
    /// @param leftMs how long until retention may delete that; -1 also if it does not
    public record Fare(String group, boolean hasMembers, long lag, double readPerSecond, long behindMs, long leftMs) {}

    /// @param isWhole whether all brokers answered, so that a group that is not named is gone
    public record Fares(List<Fare> all, boolean isWhole) {
        public static final Fares UNKNOWN = new Fares(List.of(), false);
        public static final Fares NONE = new Fares(List.of(), true);
    }

    private record Look(long atMs, Map<TopicPartition, Long> ends, Map<String, Groups.Progress> groups) {
        static final Look NONE = new Look(0, Map.of(), Map.of());
    }

    private final Cluster cluster;
    private final WrittenAt writtenAt;
    private final Retention retention = new Retention();
    private Look before = Look.NONE;

    public GroupSurvey(Cluster cluster) {
        this.cluster = cluster;
        this.writtenAt = new WrittenAt(cluster::consumer);
    }

    /// Blocks while they are asked.
    ///
    /// @param brokers that are up
    public Fares look(List<Integer> brokers) {
        try {
            return look(cluster.admin(), brokers);
        } catch (Refused refused) {
            // Keys and passwords change while a node runs.
            cluster.forget();
            throw refused;
        }
    }

    private Fares look(Admin admin, List<Integer> brokers) {
        var groups = new HashMap<String, Groups.Progress>();
        boolean isWhole = true;
        for (int broker : brokers) {
            try {
                for (Groups.Progress each : admin.groups().progressAt(broker)) groups.put(each.group().groupId(), each);
            } catch (Unreachable _) {
                isWhole = false;
            }
        }
        Map<TopicPartition, Long> ends = GroupLag.ends(admin, groups.values());
        var now = new Look(System.currentTimeMillis(), ends, groups);
        if (now.atMs - before.atMs > RECENT_MS || now.atMs < before.atMs) before = Look.NONE;
        var places = new HashMap<TopicPartition, TreeSet<Long>>();
        for (Groups.Progress group : groups.values()) {
            group.committed().forEach((each, at) -> {
                if (at.offset() < Math.min(before.ends.getOrDefault(each, UNKNOWN), ends.getOrDefault(each, UNKNOWN))) {
                    places.computeIfAbsent(each, _ -> new TreeSet<>()).add(at.offset());
                }
            });
        }
        writtenAt.learn(places);
        retention.learn(admin, places.keySet(), brokers);
        var fares = new ArrayList<Fare>();
        for (Groups.Progress each : groups.values()) fares.add(fare(each, now));
        before = now;
        return new Fares(fares, isWhole);
    }

    private Fare fare(Groups.Progress group, Look now) {
        long lag = 0;
        long behindMs = 0;
        long leftMs = Retention.NEVER;
        for (var each : group.committed().entrySet()) {
            long offset = each.getValue().offset();
            long end = now.ends.getOrDefault(each.getKey(), UNKNOWN);
            long ageMs = end < 0 ? UNKNOWN : offset >= end ? 0 : ageMs(each.getKey(), offset, now);
            lag = lag < 0 || end < 0 ? UNKNOWN : lag + Math.max(0, end - offset);
            behindMs = behindMs < 0 || ageMs < 0 ? UNKNOWN : Math.max(behindMs, ageMs);
            long left = retention.leftMs(each.getKey(), offset, end, ageMs);
            if (left >= 0) leftMs = leftMs < 0 ? left : Math.min(leftMs, left);
        }
        return new Fare(group.group().groupId(), !group.group().groupState().equals("Empty"), lag,
                readPerSecond(group, now), behindMs, leftMs);
    }

    private long ageMs(TopicPartition partition, long offset, Look now) {
        Long was = before.ends.get(partition);
        if (was == null) return UNKNOWN;
        long end = now.ends.get(partition);
        // What came since the look before is taken to have come evenly.
        if (offset >= was) return (long) ((now.atMs - before.atMs) * (end - offset - 0.5) / (end - was));
        long writtenMs = writtenAt.of(partition, offset);
        return writtenMs < 0 ? UNKNOWN : Math.max(0, now.atMs - writtenMs);
    }

    private double readPerSecond(Groups.Progress group, Look now) {
        Groups.Progress was = before.groups.get(group.group().groupId());
        if (was == null || now.atMs == before.atMs) return UNKNOWN;
        long read = 0;
        for (var each : group.committed().entrySet()) {
            Groups.Committed earlier = was.committed().get(each.getKey());
            if (earlier != null) read += Math.max(0, each.getValue().offset() - earlier.offset());
        }
        return read * 1e3 / (now.atMs - before.atMs);
    }
}
