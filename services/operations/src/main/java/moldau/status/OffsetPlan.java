package moldau.status;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import moldau.base.Saturating;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.Committed;
import moldau.client.engine.admin.KeyedResults;
import moldau.client.engine.stored.TimeLookup;

/// A reset of one group's offsets: where the group is, and where it would go. Nothing changes before [#apply]. No new
/// offset lies outside its partition's log. Every method may block.
public final class OffsetPlan {
    /// Where a partition is to be read next.
    public sealed interface Target {
        Target EARLIEST = new AfterStart(0);
        Target LATEST = new BeforeEnd(0);

        record AfterStart(long records) implements Target {}

        record BeforeEnd(long records) implements Target {}

        record Offset(long offset) implements Target {}

        /// The first record that is not older, or the end if there is none.
        record Time(long ms) implements Target {}

        /// From the committed offset, or from the end if the group has none.
        record Shift(long records) implements Target {}

        /// The committed offset, even if it is outside the log, or the end if the group has none.
        record Current() implements Target {}
    }

    private final ClusterAdmin admin;
    private final String group;
    private final boolean isShared;
    private final SortedMap<TopicPartition, Long> planned = new TreeMap<>();
    private final SortedSet<TopicPartition> withoutRecordAtTime = new TreeSet<>();
    private final Supplier<Map<TopicPartition, Committed>> committed;
    private final SortedSet<TopicPartition> stored = new TreeSet<>();
    private SortedMap<TopicPartition, Long> current;

    /// @param isShared whether it is a share group
    public OffsetPlan(ClusterAdmin admin, String group, boolean isShared) {
        this(admin, group, isShared, () -> committed(admin, List.of(group), isShared).get(group));
    }

    private OffsetPlan(
            ClusterAdmin admin, String group, boolean isShared, Supplier<Map<TopicPartition, Committed>> committed) {
        this.committed = committed;
        this.admin = admin;
        this.group = group;
        this.isShared = isShared;
    }

    /// Creates a plan after looking up whether the group is a share group. A group that does not exist yet becomes a
    /// consumer group.
    public static OffsetPlan of(ClusterAdmin admin, String group) {
        return new OffsetPlan(admin, group, admin.groups().findShare(group) != null);
    }

    /// Creates a plan for each of many groups, and reads their offsets together.
    public static Map<String, OffsetPlan> ofAll(ClusterAdmin admin, Collection<String> groups, boolean isShared) {
        var committed = committed(admin, groups, isShared);
        var plans = new LinkedHashMap<String, OffsetPlan>();
        for (String each : groups) plans.put(each, new OffsetPlan(admin, each, isShared, () -> committed.get(each)));
        return plans;
    }

    private static KeyedResults<String, SortedMap<TopicPartition, Committed>> committed(
            ClusterAdmin admin, Collection<String> groups, boolean isShared) {
        return isShared ? admin.shareOffsets().starts(groups).await()
                : admin.groupOffsets().stored(groups).await();
    }

    public boolean isShared() {
        return isShared;
    }

    /// The group's committed offsets, or the start offsets of a share group, as of the first call.
    public SortedMap<TopicPartition, Long> current() {
        if (current == null) {
            var found = new TreeMap<TopicPartition, Long>();
            committed.get().forEach((each, at) -> {
                stored.add(each);
                if (at.offset() >= 0) found.put(each, at.offset());
            });
            current = Collections.unmodifiableSortedMap(found);
        }
        return current;
    }

    /// The partitions that a reset of all topics moves to this target. A negative commit makes a partition one of the
    /// group's, but gives it no offset that could be kept or shifted.
    public Set<TopicPartition> partitions(Target target) {
        Set<TopicPartition> withOffsets = current().keySet();
        boolean needsOffset = target instanceof Target.Shift || target instanceof Target.Current;
        return needsOffset || isShared ? withOffsets : Collections.unmodifiableSet(stored);
    }

    /// Plans the same target for all of these partitions.
    public OffsetPlan move(Collection<TopicPartition> partitions, Target target) {
        var targets = new TreeMap<TopicPartition, Target>();
        for (TopicPartition each : partitions) targets.put(each, target);
        return move(targets);
    }

    public OffsetPlan move(Map<TopicPartition, ? extends Target> targets) {
        moveAll(admin, Map.of(this, targets));
        return this;
    }

    /// Plans the targets of many groups, and looks up each partition once. If one group's target in a partition is a
    /// time, all groups must have that target there.
    public static void moveAll(ClusterAdmin admin,
            Map<OffsetPlan, ? extends Map<TopicPartition, ? extends Target>> moves) {
        var targets = new TreeMap<TopicPartition, Target>();
        moves.values().forEach(targets::putAll);
        Map<TopicPartition, Long> starts = admin.offsets().at(targets.keySet(), AdminOffsets.EARLIEST);
        // The ends are read before the times, so that a record which arrives in between is not skipped.
        Map<TopicPartition, Long> ends = admin.offsets().at(targets.keySet(), AdminOffsets.LATEST);
        var times = new TreeMap<TopicPartition, Long>();
        targets.forEach((each, target) -> {
            // To a broker, a negative timestamp is a code, such as the one for the end of the log.
            if (target instanceof Target.Time(long ms)) times.put(each, Math.max(0, ms));
        });
        var found = new LogOffsets(starts, ends, TimeLookup.allFirstOffsets(admin, times, ends));
        moves.forEach((plan, its) -> plan.move(its, found));
    }

    private record LogOffsets(
            Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends, Map<TopicPartition, Long> atTimes) {}

    private void move(Map<TopicPartition, ? extends Target> targets, LogOffsets log) {
        targets.forEach((each, target) -> {
            long start = log.starts.get(each);
            long end = log.ends.get(each);
            long wanted = switch (target) {
                case Target.AfterStart(long records) -> Saturating.plus(start, records);
                case Target.BeforeEnd(long records) -> Saturating.minus(end, records);
                case Target.Offset(long offset) -> offset;
                case Target.Shift(long records) -> Saturating.plus(current().getOrDefault(each, end), records);
                case Target.Current _ -> current().getOrDefault(each, end);
                case Target.Time _ -> {
                    long found = log.atTimes.get(each);
                    if (found < 0) withoutRecordAtTime.add(each);
                    yield found < 0 ? end : found;
                }
            };
            planned.put(each, target instanceof Target.Current ? wanted : Math.max(start, Math.min(wanted, end)));
        });
    }

    /// The new offsets.
    public SortedMap<TopicPartition, Long> planned() {
        return new TreeMap<>(planned);
    }

    /// The partitions that go to their end because all their records are older than the [Target.Time].
    public SortedSet<TopicPartition> withoutRecordAtTime() {
        return Collections.unmodifiableSortedSet(withoutRecordAtTime);
    }

    /// Sets the new offsets.
    ///
    /// @throws Refused if the group has members, or any partition was refused
    public void apply() {
        applyAll(admin, List.of(this));
    }

    /// Sets the new offsets of many groups at once, and then throws the first refusal.
    public static void applyAll(ClusterAdmin admin, Collection<OffsetPlan> plans) {
        var commits = new TreeMap<String, Map<TopicPartition, Long>>();
        var starts = new TreeMap<String, Map<TopicPartition, Long>>();
        for (OffsetPlan each : plans) {
            if (!each.planned.isEmpty()) (each.isShared ? starts : commits).put(each.group, each.planned);
        }
        admin.groupOffsets().commit(commits).await().all();
        for (var refusals : admin.shareOffsets().alter(starts).await().all().values()) {
            for (Refused each : refusals.values()) throw each;
        }
    }
}
