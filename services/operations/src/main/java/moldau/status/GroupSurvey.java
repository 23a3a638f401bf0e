package moldau.status;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import moldau.client.Admin;
import moldau.client.Consumer;
import moldau.client.Groups;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;

/// How all groups of a cluster fare, for who asks every few seconds for ever. No record is read for a group that
/// keeps up: when its next one was written follows from where the partition ended in the looks before. For one thread.
public final class GroupSurvey {
    /// After a longer pause, the ends of the look before say too little.
    private static final long PAUSE_MS = 30_000;
    /// So many looks are kept. Streams commits every 30 seconds, and keeps up all the same.
    private static final int LOOKS_MAX = 6;
    /// One record of a partition is wanted. A larger batch comes all the same, by itself.
    private static final Map<String, String> LITTLE = Map.of("max.partition.fetch.bytes", "16384");
    private static final long UNKNOWN = -1;

    /// Each figure is -1 where it is not known.
    ///
    /// @param lag records still to come
    /// @param readPerSecond by how many its offsets went on since the look before
    /// @param behindMs how long ago the first record was written that it has not read. Above a minute, it may
    ///        leave out partitions whose records could not be read.
    /// @param leftMs how long until retention may delete that; -1 also if it does not
    public record Fare(String group, boolean hasMembers, long lag, double readPerSecond, long behindMs, long leftMs) {}

    /// @param isWhole whether all brokers answered, so that a group that is not named is gone
    public record Fares(List<Fare> all, boolean isWhole) {
        public static final Fares UNKNOWN = new Fares(List.of(), false);
        public static final Fares NONE = new Fares(List.of(), true);
    }

    private record Ends(long atMs, Map<TopicPartition, Long> all) {}

    private final WrittenAt writtenAt;
    private final Retention retention = new Retention();
    /// The oldest first.
    private final ArrayDeque<Ends> trail = new ArrayDeque<>();
    private Map<String, Groups.Progress> before = Map.of();

    /// @param consumers gives a new one each time, with these settings changed
    public GroupSurvey(Function<Map<String, String>, Consumer> consumers) {
        this.writtenAt = new WrittenAt(() -> consumers.apply(LITTLE));
    }

    /// Blocks while the brokers are asked.
    ///
    /// @param brokers that are up
    public Fares look(Admin admin, List<Integer> brokers) {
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
        var now = new Ends(System.currentTimeMillis(), ends);
        long sinceMs = trail.isEmpty() ? 0 : now.atMs - trail.getLast().atMs;
        if (sinceMs < 0 || sinceMs > PAUSE_MS) trail.clear();
        // When many groups lag at once, one look cannot read a record for all, and none may always be the last.
        var shuffled = new ArrayList<>(groups.values());
        Collections.shuffle(shuffled);
        var places = new LinkedHashMap<TopicPartition, TreeSet<Long>>();
        for (Groups.Progress group : shuffled) {
            group.committed().forEach((each, at) -> {
                if (at.offset() < ends.getOrDefault(each, UNKNOWN) && isOlderThanTrail(each, at.offset())) {
                    places.computeIfAbsent(each, _ -> new TreeSet<>()).add(at.offset());
                }
            });
        }
        writtenAt.learn(places, ends);
        retention.learn(admin, places.keySet(), brokers);
        var fares = new ArrayList<Fare>();
        for (Groups.Progress each : groups.values()) fares.add(fare(each, now));
        before = groups;
        trail.add(now);
        if (trail.size() > LOOKS_MAX) trail.remove();
        return new Fares(fares, isWhole);
    }

    private Fare fare(Groups.Progress group, Ends now) {
        long lag = 0;
        long behindMs = 0;
        long leftMs = Retention.NEVER;
        boolean hasUnknownAge = false;
        for (var each : group.committed().entrySet()) {
            long offset = each.getValue().offset();
            long end = now.all.getOrDefault(each.getKey(), UNKNOWN);
            long ageMs = end < 0 ? UNKNOWN : offset >= end ? 0 : ageMs(each.getKey(), offset, now);
            lag = lag < 0 || end < 0 ? UNKNOWN : lag + Math.max(0, end - offset);
            hasUnknownAge |= ageMs < 0;
            behindMs = Math.max(behindMs, ageMs);
            long left = retention.leftMs(each.getKey(), offset, end, ageMs);
            if (left >= 0) leftMs = leftMs < 0 ? left : Math.min(leftMs, left);
        }
        if (lag < 0 || hasUnknownAge && behindMs <= GroupView.LATE_MS) behindMs = UNKNOWN;
        return new Fare(group.group().groupId(), !group.group().groupState().equals("Empty"), lag,
                readPerSecond(group, now), behindMs, leftMs);
    }

    private boolean isOlderThanTrail(TopicPartition partition, long offset) {
        for (Ends each : trail) if (each.all.containsKey(partition)) return offset < each.all.get(partition);
        return false;
    }

    /// @param offset of a record that is there
    private long ageMs(TopicPartition partition, long offset, Ends now) {
        Ends later = now;
        for (Ends each : trail.reversed()) {
            Long was = each.all.get(partition);
            if (was == null) continue;
            if (offset >= was) {
                // What came between two looks is taken to have come evenly.
                double part = (offset - was + 0.5) / (later.all.get(partition) - was);
                return now.atMs - each.atMs - (long) (part * (later.atMs - each.atMs));
            }
            later = each;
        }
        long writtenMs = writtenAt.of(partition, offset);
        return writtenMs < 0 ? UNKNOWN : Math.max(0, now.atMs - writtenMs);
    }

    private double readPerSecond(Groups.Progress group, Ends now) {
        Groups.Progress was = before.get(group.group().groupId());
        long sinceMs = trail.isEmpty() ? 0 : now.atMs - trail.getLast().atMs;
        if (was == null || sinceMs == 0) return UNKNOWN;
        long read = 0;
        for (var each : group.committed().entrySet()) {
            Groups.Committed earlier = was.committed().get(each.getKey());
            if (earlier != null) read += Math.max(0, each.getValue().offset() - earlier.offset());
        }
        return read * 1e3 / sinceMs;
    }
}
