package moldau.streams.engine.run;

import java.util.HashMap;
import java.util.Map;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.streams.engine.task.MoveNote;
import moldau.streams.processor.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lets a closing instance check whether other instances are making progress copying state, from the reports of their
/// [MoveReporter]s. A copy that cannot keep up with its changelog makes no progress, so a handover always ends.
final class MoveProgress {
    private static final Logger LOG = LoggerFactory.getLogger(MoveProgress.class);
    private static final long CHECK_INTERVAL_MS = 1_000;

    private final Application application;
    /// The smallest remaining amount that each state transfer has reported so far.
    private final Map<Copy, Long> least = new HashMap<>();
    private long nextCheckMs = Long.MIN_VALUE;

    /// Identifies a state transfer. A task's snapshot, measured in bytes, is separate from its changelog, in records.
    private record Copy(TaskId task, boolean isSnapshot) {}

    MoveProgress(Application application) {
        this.application = application;
    }

    /// Whether any state transfer has begun or advanced since the last call.
    boolean hasAdvanced(long nowMs) {
        if (nowMs < nextCheckMs) return false;
        nextCheckMs = nowMs + CHECK_INTERVAL_MS;
        boolean hasAdvanced = false;
        try {
            long wallMs = application.world().clock().wallMs();
            for (var each : application.admin().groupOffsets().committed(MoveNote.group(application.id())).entrySet()) {
                MoveNote note = MoveNote.read(each.getKey().partition(), each.getValue().metadata(), wallMs);
                if (note != null) hasAdvanced |= isFurther(note);
            }
        } catch (Refused | Unreachable failure) {
            LOG.debug("The progress of state transfers is not known: {}", failure.getMessage());
        }
        return hasAdvanced;
    }

    private boolean isFurther(MoveNote note) {
        Copy copy = new Copy(note.task(), note.filling().areBytes());
        if (note.filling().left() >= least.getOrDefault(copy, Long.MAX_VALUE)) return false;
        least.put(copy, note.filling().left());
        return true;
    }
}
