package moldau.broker.replica;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs why replication is failing. Brief failures are normal during leader changes, so it logs only one that lasts,
/// and repeats that periodically.
final class Hindrance {
    private static final Logger LOG = LoggerFactory.getLogger(Hindrance.class);
    private static final long PATIENCE_MS = 10_000;
    private static final long AGAIN_MS = 300_000;

    /// When the failure began, or -1 while there is none.
    private long sinceMs = -1;
    private long toldMs = -1;

    /// Notes a failed attempt.
    ///
    /// @param what names the partition or partitions in the log line
    void met(Object what, int leader, String why, long nowMs) {
        if (sinceMs < 0) sinceMs = nowMs;
        boolean isNews = toldMs < 0 ? nowMs - sinceMs >= PATIENCE_MS : nowMs - toldMs >= AGAIN_MS;
        if (!isNews) return;
        toldMs = nowMs;
        LOG.warn("{} has not been replicated from broker {} for {} s, and is or will soon be out of sync: {}",
                what, leader, (nowMs - sinceMs) / 1000, why);
    }

    /// Whether it has lasted long enough to be logged.
    boolean isLasting() {
        return toldMs >= 0;
    }

    void isOver(Object what, int leader) {
        if (toldMs >= 0) LOG.info("{} is being replicated from broker {} again", what, leader);
        sinceMs = -1;
        toldMs = -1;
    }
}
