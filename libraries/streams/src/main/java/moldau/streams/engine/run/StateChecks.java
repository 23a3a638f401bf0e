package moldau.streams.engine.run;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.Committed;
import moldau.streams.engine.task.StreamTask.ChangelogState;
import moldau.streams.processor.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Validates newly opened stores against their changelogs' topic ids, offsets and retention before a thread uses them.
final class StateChecks {
    private static final Logger LOG = LoggerFactory.getLogger(StateChecks.class);

    private final Application application;

    StateChecks(Application application) {
        this.application = application;
    }

    /// Compares the saved changelog topic ids with the current ones, and saves them for the tasks without a mismatch.
    ///
    /// @return the tasks whose changelogs have been deleted and recreated
    Set<TaskId> ofFormerTopics(List<HeldTask> fresh) {
        List<HeldTask> onDisk = fresh.stream().filter(each -> !each.task.files().isEmpty()).toList();
        Set<String> topics = onDisk.stream().flatMap(each -> topics(each).stream()).collect(Collectors.toSet());
        Map<String, String> ids = ChangelogIds.now(application.admin(), topics);
        if (ids.size() < topics.size()) {
            // A new topic may not be in the broker's metadata yet. Listing its offsets waits until it is.
            application.admin().offsets().at(topics.stream().map(each -> new TopicPartition(each, 0)).toList(),
                    AdminOffsets.LATEST);
            ids = ChangelogIds.now(application.admin(), topics);
        }
        Set<TaskId> strange = new TreeSet<>();
        for (HeldTask each : onDisk) {
            Path directory = application.directory().of(each.id);
            Map<String, String> its = new TreeMap<>(ids);
            its.keySet().retainAll(topics(each));
            if (ChangelogIds.differ(directory, its)) strange.add(each.id);
            else ChangelogIds.note(directory, its);
        }
        return strange;
    }

    private static Set<String> topics(HeldTask task) {
        return task.task.changelogs().stream().map(each -> each.changelog().topic()).collect(Collectors.toSet());
    }

    /// Marks for deletion the stores that would be wrong even after reading the rest of their changelogs.
    ///
    /// @param committed the offsets of the group
    /// @return the tasks that have such a store, and have to be closed and opened again
    Set<TaskId> distrustOutdated(List<HeldTask> fresh, Map<TopicPartition, Committed> committed) {
        Set<TopicPartition> filled = filled(fresh);
        Map<TopicPartition, Long> ends =
                filled.isEmpty() ? Map.of() : application.admin().offsets().at(filled, AdminOffsets.LATEST);
        TombstoneRetention retention = new TombstoneRetention(application, filled);
        Map<TopicPartition, Integer> epochs = new LeaderEpochs(application.admin())
                .current(fresh.stream().flatMap(StateChecks::changelogs).map(ChangelogState::changelog).toList());
        Set<TaskId> outdated = new TreeSet<>();
        for (HeldTask held : fresh) {
            Map<TopicPartition, Long> behind = new HashMap<>();
            for (ChangelogState log : filled(held)) {
                long end = log.isSource() ? next(committed, log.changelog()) : ends.get(log.changelog());
                if (isBehind(log, end)) behind.put(log.changelog(), end);
                String objection = isTruncated(held, log, epochs.get(log.changelog()))
                        ? "it has records that a change of leader may have removed from that log"
                        : objection(held, log, end, retention);
                if (objection == null) continue;
                distrust(held, log, objection);
                outdated.add(held.id);
            }
            if (outdated.contains(held.id)) continue;
            held.age.checked(behind);
            held.epochs.note(changelogs(held).map(ChangelogState::changelog).distinct()
                    .collect(Collectors.toMap(each -> each, epochs::get)));
        }
        return outdated;
    }

    private boolean isTruncated(HeldTask held, ChangelogState log, int currentEpoch) {
        var mark = held.epochs.upTo(log.changelog(), log.lastOffset());
        return new LeaderEpochs(application.admin()).hasLost(log.changelog(), mark, currentEpoch);
    }

    /// Marks for deletion the stores whose next offset is below their changelog's log start offset.
    ///
    /// @return the tasks that have such a store, and have to be closed and opened again
    Set<TaskId> distrustTrimmed(List<HeldTask> tasks) {
        Set<TopicPartition> filled = filled(tasks);
        if (filled.isEmpty()) return Set.of();
        Map<TopicPartition, Long> starts = application.admin().offsets().at(filled, AdminOffsets.EARLIEST);
        Set<TaskId> trimmed = new TreeSet<>();
        for (HeldTask held : tasks) {
            for (ChangelogState log : filled(held)) {
                if (log.lastOffset() + 1 >= starts.get(log.changelog())) continue;
                distrust(held, log, "records that it has not seen have been deleted");
                trimmed.add(held.id);
            }
        }
        return trimmed;
    }

    private static void distrust(HeldTask held, ChangelogState log, String objection) {
        distrust(held, log.store(), log.changelog(), objection);
    }

    static void distrust(HeldTask held, String store, TopicPartition changelog, String objection) {
        LOG.warn("Store {} of task {} is restored from the beginning of {}: {}", store, held.id, changelog, objection);
        held.task.distrust(store);
    }

    private static Set<TopicPartition> filled(List<HeldTask> tasks) {
        Set<TopicPartition> filled = new TreeSet<>();
        for (HeldTask held : tasks) for (ChangelogState each : filled(held)) filled.add(each.changelog());
        return filled;
    }

    /// Returns the changelogs from which a task's stores already contain records.
    static List<ChangelogState> filled(HeldTask held) {
        return changelogs(held).filter(each -> each.lastOffset() >= 0).toList();
    }

    private static Stream<ChangelogState> changelogs(HeldTask held) {
        return held.task.changelogs().stream()
                .filter(each -> !each.isSource() || held.task.inputs().contains(each.changelog()));
    }

    /// Returns the group's committed offset for an input partition, or 0 if there is none.
    static long next(Map<TopicPartition, Committed> committed, TopicPartition input) {
        return committed.containsKey(input) ? committed.get(input).offset() : 0;
    }

    /// @param end the offset up to which the store must be restored
    /// @return why the store must be rebuilt; null if it can be trusted
    private String objection(HeldTask held, ChangelogState log, long end, TombstoneRetention retention) {
        if (log.isSource() && log.lastOffset() >= end) {
            return "it has records that the group has not committed, as after a reset of the offsets";
        }
        long ageMs = held.age.uncheckedMs(application.world().clock().wallMs());
        if (isBehind(log, end) && ageMs > 0 && retention.mayHaveLost(log.changelog().topic(), ageMs)) {
            return "it was last up to date " + ageMs + " ms ago, which is more than delete.retention.ms, so"
                    + " compaction may have removed tombstones that it has not seen";
        }
        return null;
    }

    private boolean isBehind(ChangelogState log, long end) {
        // With exactly-once, a complete store lags by one offset: the last transaction's marker.
        return end - (log.lastOffset() + 1) > (application.config().exactlyOnce() && !log.isSource() ? 1 : 0);
    }
}
