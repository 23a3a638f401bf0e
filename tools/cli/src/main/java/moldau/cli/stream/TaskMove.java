package moldau.cli.stream;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.ProgressLine;
import moldau.client.Refused;
import moldau.streams.engine.group.GroupInstances;
import moldau.streams.engine.task.MoveNote;
import moldau.streams.engine.task.RestoreStatus;
import moldau.streams.processor.TaskId;

/// A task whose state is being copied to the instance that will run it.
///
/// @param from the instance that runs the task meanwhile; null if none does
/// @param filling the progress of the copy; null if the new instance has not reported any
record TaskMove(TaskId task, GroupInstances.Process from, GroupInstances.Process to, RestoreStatus filling) {
    static List<TaskMove> of(ClusterClients cluster, RunningApplication application) {
        Map<TaskId, RestoreStatus> noted = noted(cluster, application.id());
        List<GroupInstances.Process> processes = application.census().processes();
        List<TaskMove> moves = new ArrayList<>();
        for (GroupInstances.Process to : processes) {
            for (TaskId task : to.coming()) {
                GroupInstances.Process from =
                        processes.stream().filter(each -> each.active().containsKey(task)).findFirst().orElse(null);
                moves.add(new TaskMove(task, from, to, noted.remove(task)));
            }
        }
        // A task may have been given to an instance that fetches a snapshot first.
        for (GroupInstances.Process to : processes) {
            for (TaskId task : to.active().keySet()) {
                RestoreStatus filling = noted.get(task);
                if (filling != null && filling.areBytes()) moves.add(new TaskMove(task, null, to, filling));
            }
        }
        moves.sort(Comparator.comparing(TaskMove::task));
        return moves;
    }

    private static Map<TaskId, RestoreStatus> noted(ClusterClients cluster, String application) {
        Map<TaskId, RestoreStatus> noted = new HashMap<>();
        try {
            cluster.admin().groupOffsets().committed(MoveNote.group(application)).forEach((changelog, at) -> {
                MoveNote note = MoveNote.read(changelog.partition(), at.metadata(), System.currentTimeMillis());
                if (note != null) noted.put(note.task(), note.filling());
            });
            return noted;
        } catch (Refused _) {
            // Without permission to read the group that holds the progress, the moves are shown with unknown progress.
            return new HashMap<>();
        }
    }

    /// Whether the move has not started yet. Only `max.warmup.replicas` tasks move at a time.
    boolean isQueued() {
        return !to.standby().contains(task) && !to.active().containsKey(task);
    }

    String left() {
        if (filling == null) return isQueued() ? "waits for its turn" : "unknown";
        if (filling.areBytes()) return ProgressLine.size(filling.left()) + " of " + ProgressLine.size(filling.all());
        return String.format(Locale.ROOT, "%,d of %,d records", filling.left(), filling.all());
    }

    /// Formats the remaining time from [RestoreStatus#leftMs], which may be unknown.
    static String time(long ms) {
        if (ms == RestoreStatus.UNKNOWN) return "unknown";
        long seconds = Math.ceilDiv(ms, 1_000);
        return seconds < 120 ? seconds + " s" : Math.ceilDiv(seconds, 60) + " min";
    }
}
