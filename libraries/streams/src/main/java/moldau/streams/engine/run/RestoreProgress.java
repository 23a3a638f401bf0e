package moldau.streams.engine.run;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import moldau.base.Clock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Periodically logs restore progress, because a restoring application otherwise appears idle.
final class RestoreProgress {
    private static final Logger LOG = LoggerFactory.getLogger(RestoreProgress.class);
    private static final long EVERY_MS = 10_000;

    private final String thread;
    private final Clock clock;
    private List<ChangelogRestore> restoringThen = List.of();
    private long lastReportMs;
    private long lastCount;

    RestoreProgress(String thread, Clock clock) {
        this.thread = thread;
        this.clock = clock;
    }

    void told(Collection<ChangelogRestore> replays) {
        List<ChangelogRestore> restoring =
                replays.stream().filter(each -> each.held.stage == HeldTask.Stage.RESTORING).toList();
        long nowMs = clock.nowMs();
        boolean isDue = nowMs - lastReportMs >= EVERY_MS;
        // A rate can be measured only while the same changelogs are read.
        boolean isSame = restoring.equals(restoringThen);
        if (isSame && !isDue) return;
        long count = restoring.stream().mapToLong(each -> each.count).sum();
        if (isSame) log(restoring, (count - lastCount) * 1_000 / (nowMs - lastReportMs));
        restoringThen = restoring;
        lastReportMs = nowMs;
        lastCount = count;
    }

    private void log(List<ChangelogRestore> restoring, long perSecond) {
        long all = restoring.stream().mapToLong(each -> each.end - each.begunAt).sum();
        long left = restoring.stream().mapToLong(each -> Math.max(0, each.end - each.next)).sum();
        if (left == 0) return;
        LOG.info(String.format(Locale.ROOT,
                "%s is restoring the stores of %d tasks: %d%%, %,d of %,d offsets are left, %,d records/s, %s to go",
                thread, restoring.stream().map(each -> each.held.id).distinct().count(), (all - left) * 100 / all, left,
                all, perSecond, perSecond > 0 ? "about " + left / perSecond + " s" : "an unknown time"));
    }
}
