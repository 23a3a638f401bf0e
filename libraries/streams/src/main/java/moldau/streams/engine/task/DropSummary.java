package moldau.streams.engine.task;

import java.util.ArrayList;
import java.util.List;
import moldau.streams.processor.TaskId;

/// Words what a task has skipped: the first record at once, and later ones together, so that the log stays readable.
final class DropSummary {
    static final long EVERY_MS = 60_000;

    private final TaskId task;
    private long incomplete;
    private long late;
    private long dueMs = Long.MIN_VALUE;

    DropSummary(TaskId task) {
        this.task = task;
    }

    void count(Drop why) {
        switch (why) {
            case INCOMPLETE -> incomplete++;
            case LATE -> late++;
            case SUPERSEDED -> { }
        }
    }

    /// As [#takeLine], but null also if the last line is too recent.
    String takeLineIfDue(long nowMs) {
        String line = nowMs < dueMs ? null : takeLine();
        if (line != null) dueMs = nowMs + EVERY_MS;
        return line;
    }

    /// Returns what was skipped since the last line, or null if nothing was.
    String takeLine() {
        if (late == 0 && incomplete == 0) return null;
        List<String> parts = new ArrayList<>();
        if (late > 0) parts.add(late + " that came after the grace period of a window or the retention of a store");
        if (incomplete > 0) parts.add(incomplete + " with a null key or value");
        late = 0;
        incomplete = 0;
        return "Task " + task + " dropped records: " + String.join(", and ", parts);
    }
}
