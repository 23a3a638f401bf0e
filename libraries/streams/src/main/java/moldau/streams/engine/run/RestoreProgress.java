package moldau.streams.engine.run;

import java.util.Collection;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import moldau.base.Clock;
import moldau.streams.processor.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Says now and then how far stores are filled, as an application does nothing else meanwhile.
final class RestoreProgress {
    private static final Logger LOG = LoggerFactory.getLogger(RestoreProgress.class);
    private static final long EVERY_MS = 10_000;

    private final String thread;
    private final Clock clock;
    private long toldAtMs;
    private long countThen;

    RestoreProgress(String thread, Clock clock) {
        this.thread = thread;
        this.clock = clock;
    }

    void told(Collection<Replay> replays) {
        long nowMs = clock.nowMs();
        if (toldAtMs == 0) toldAtMs = nowMs;
        long passedMs = nowMs - toldAtMs;
        if (passedMs < EVERY_MS) return;
        long all = 0;
        long left = 0;
        long count = 0;
        Set<TaskId> tasks = new HashSet<>();
        for (Replay each : replays) {
            if (each.held.stage != HeldTask.Stage.RESTORING) continue;
            tasks.add(each.held.id);
            all += each.end - each.begunAt;
            left += Math.max(0, each.end - each.next);
            count += each.count;
        }
        toldAtMs = nowMs;
        if (left == 0) return;
        long perSecond = Math.max(1, (count - countThen) * 1_000 / passedMs);
        countThen = count;
        LOG.info(String.format(Locale.ROOT,
                "%s is restoring the stores of %d tasks: %d%%, %,d of %,d offsets are left, %,d records/s, about %d s"
                        + " to go",
                thread, tasks.size(), (all - left) * 100 / all, left, all, perSecond, left / perSecond));
    }
}
