package moldau.streams.engine.run;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.streams.engine.task.MoveNote;
import moldau.streams.engine.task.RestoreStatus;
import moldau.streams.processor.TaskId;
import moldau.wire.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Publishes the progress of state transfers to this instance as [MoveNote]s. It uses a background thread during
/// transfers, so that no task blocks on it.
final class MoveReporter {
    private static final Logger LOG = LoggerFactory.getLogger(MoveReporter.class);
    /// The reporting interval. A transfer that finishes sooner is not reported at all.
    private static final long EVERY_MS = 2_000;

    private final ClusterAdmin admin;
    private final HelperThreads helpers;
    private final String group;
    private final Map<TaskId, Move> moves = new ConcurrentHashMap<>();
    private Thread thread;
    private boolean isOver;

    private record Move(TopicPartition changelog, RestoreStatus filling) {}

    MoveReporter(ClusterAdmin admin, String applicationId, HelperThreads helpers) {
        this.helpers = helpers;
        this.admin = admin;
        this.group = MoveNote.group(applicationId);
    }

    /// @param changelog the task's first changelog partition, under which the progress is committed
    synchronized void moving(TaskId task, TopicPartition changelog, RestoreStatus filling) {
        if (isOver) return;
        moves.put(task, new Move(changelog, filling));
        if (thread == null) thread = helpers.start("moves-" + group, this::report);
    }

    void arrived(TaskId task) {
        moves.remove(task);
    }

    private void report() {
        Set<TopicPartition> noted = new HashSet<>();
        try {
            do {
                Thread.sleep(EVERY_MS);
                note(noted);
            } while (keepRunning(noted));
        } catch (InterruptedException _) {
            LOG.debug("The progress reports in {} could not be deleted, and will expire", group);
        }
    }

    private synchronized boolean keepRunning(Set<TopicPartition> noted) {
        if (!isOver && !(moves.isEmpty() && noted.isEmpty())) return true;
        thread = null;
        return false;
    }

    /// @param noted the partitions under which this instance has published progress; updated by this call
    private void note(Set<TopicPartition> noted) {
        Map<TopicPartition, OffsetAndMetadata> notes = new HashMap<>();
        for (TopicPartition each : noted) notes.put(each, new OffsetAndMetadata(0, ""));
        noted.clear();
        moves.forEach((task, move) -> {
            noted.add(move.changelog);
            notes.put(move.changelog,
                    new OffsetAndMetadata(0, new MoveNote(task, move.filling).text(System.currentTimeMillis())));
        });
        if (notes.isEmpty()) return;
        try {
            if (admin.groupOffsets().commitEach(group, notes).containsValue(Errors.GROUP_AUTHORIZATION_FAILED)) {
                refused();
            }
            // Deleting the group is safe, because other instances publish their progress again shortly.
            else if (noted.isEmpty()) admin.groups().delete(group);
        } catch (Refused failure) {
            if (failure.code() == Errors.GROUP_AUTHORIZATION_FAILED && !noted.isEmpty()) refused();
        } catch (Unreachable failure) {
            LOG.debug("The progress of state transfers could not be stored in {}: {}", group, failure.getMessage());
        }
    }

    private synchronized void refused() {
        LOG.info("This instance is not authorized for the group {}, so moldau stream describe cannot show the progress"
                + " of state transfers. Allow it to read and delete groups that begin with the application.id.", group);
        isOver = true;
    }

    synchronized void close() {
        isOver = true;
        if (thread != null) thread.interrupt();
    }
}
