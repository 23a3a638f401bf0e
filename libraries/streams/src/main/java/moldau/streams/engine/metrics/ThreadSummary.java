package moldau.streams.engine.metrics;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs every `log.summary.interval.ms` what a thread has done since the last time.
public final class ThreadSummary {
    private static final Logger LOG = LoggerFactory.getLogger(ThreadSummary.class);

    private final String thread;
    private final ThreadMeters meters;
    private final long intervalMs;
    private long loggedAtMs;
    private ThreadMeters.Totals logged;

    /// @param intervalMs negative for never
    public ThreadSummary(String thread, ThreadMeters meters, long intervalMs, long nowMs) {
        this.thread = thread;
        this.meters = meters;
        this.intervalMs = intervalMs;
        this.loggedAtMs = nowMs;
        this.logged = meters.totals();
    }

    public void logIfDue(long nowMs) {
        String line = lineIfDue(nowMs);
        if (line != null) LOG.info(line);
    }

    /// Returns the summary line, or null if it is not time to log one.
    String lineIfDue(long nowMs) {
        if (intervalMs < 0 || nowMs - loggedAtMs < intervalMs) return null;
        ThreadMeters.Totals now = meters.totals();
        String line = "In the last " + (nowMs - loggedAtMs) + " ms " + thread + " had records: "
                + (now.records() - logged.records()) + ", punctuations: " + (now.punctuations() - logged.punctuations())
                + ", commits: " + (now.commits() - logged.commits());
        logged = now;
        loggedAtMs = nowMs;
        return line;
    }
}
