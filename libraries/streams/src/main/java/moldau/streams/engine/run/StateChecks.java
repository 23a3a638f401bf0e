package moldau.streams.engine.run;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import moldau.client.Admin;
import moldau.client.Groups;
import moldau.client.TopicPartition;
import moldau.streams.engine.task.StreamTask.ChangelogState;
import moldau.streams.processor.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compares the stores that a thread has opened with what the cluster says, before the thread relies on them.
final class StateChecks {
    private static final Logger LOG = LoggerFactory.getLogger(StateChecks.class);

    private final Application application;

    StateChecks(Application application) {
        this.application = application;
    }

    /// Notes for the other tasks which topics their state is of.
    ///
    /// @return the tasks whose state is of topics that have been deleted and created again
    Set<TaskId> ofFormerTopics(List<HeldTask> fresh) {
        List<HeldTask> onDisk = fresh.stream().filter(each -> !each.task.files().isEmpty()).toList();
        Set<String> topics = onDisk.stream().flatMap(each -> topics(each).stream()).collect(Collectors.toSet());
        Map<String, String> ids = ChangelogIds.now(application.admin(), topics);
        if (ids.size() < topics.size()) {
            // A broker may not have heard of a topic that has just been made. The question for offsets waits for it.
            application.admin().offsets(topics.stream().map(each -> new TopicPartition(each, 0)).toList(),
                    Admin.LATEST);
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

    /// Has the stores deleted that reading on in their changelogs would not make right.
    ///
    /// @param committed the offsets of the group
    /// @return the tasks that have such a store, and have to be closed and opened again
    Set<TaskId> distrustOutdated(List<HeldTask> fresh, Map<TopicPartition, Groups.Committed> committed) {
        Set<TopicPartition> filled = new TreeSet<>();
        for (HeldTask held : fresh) for (ChangelogState each : filled(held)) filled.add(each.changelog());
        if (filled.isEmpty()) return Set.of();
        Map<TopicPartition, Long> ends = application.admin().offsets(filled, Admin.LATEST);
        TombstoneRetention retention = new TombstoneRetention(application.admin(), filled);
        Set<TaskId> outdated = new TreeSet<>();
        for (HeldTask held : fresh) {
            for (ChangelogState log : filled(held)) {
                long end = log.isSource() ? next(committed, log.changelog()) : ends.get(log.changelog());
                String objection = objection(held, log, end, retention);
                if (objection == null) continue;
                LOG.warn("Store {} of task {} is restored from the beginning of {}: {}", log.store(), held.id,
                        log.changelog(), objection);
                held.task.distrust(log.store());
                outdated.add(held.id);
            }
        }
        return outdated;
    }

    /// The changelogs of which a task's stores have something.
    private static List<ChangelogState> filled(HeldTask held) {
        return held.task.changelogs().stream().filter(each -> each.lastOffset() >= 0)
                .filter(each -> !each.isSource() || held.task.inputs().contains(each.changelog())).toList();
    }

    /// Where the group reads on in an input; 0 if it has committed nothing there.
    static long next(Map<TopicPartition, Groups.Committed> committed, TopicPartition input) {
        return committed.containsKey(input) ? committed.get(input).offset() : 0;
    }

    /// @param end up to which the store is to have its changelog
    /// @return null if the store can be trusted
    private String objection(HeldTask held, ChangelogState log, long end, TombstoneRetention retention) {
        long missing = end - (log.lastOffset() + 1);
        if (log.isSource() && missing < 0) {
            return "it has records that the group has not committed, as after a reset of the offsets";
        }
        // The marker of the last transaction is the one offset that a complete store does not have.
        boolean isBehind = missing > (application.config().exactlyOnce() && !log.isSource() ? 1 : 0);
        if (isBehind && held.unusedMs > 0 && retention.mayHaveLost(log.changelog().topic(), held.unusedMs)) {
            return "it was last used " + held.unusedMs + " ms ago, which is more than delete.retention.ms, so"
                    + " compaction may have removed tombstones that it has not seen";
        }
        return null;
    }
}
