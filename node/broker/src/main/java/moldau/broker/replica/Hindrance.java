package moldau.broker.replica;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs why replication is failing. Brief failures are normal during leader changes, so it logs only one that lasts,
/// and repeats that periodically.
final class Hindrance {
    private static final Logger LOG = LoggerFactory.getLogger(Hindrance.class);
    private static final long WARN_AFTER_MS = 10_000;
    private static final long AGAIN_MS = 300_000;

    /// When the failure began, or -1 while there is none.
    private long sinceMs = -1;
    private long lastWarningMs = -1;

    /// Notes a failed attempt.
    ///
    /// @param what names the partition or partitions in the log line
    void met(Object what, int leader, String why, long nowMs) {
        if (sinceMs < 0) sinceMs = nowMs;
        boolean isNews = lastWarningMs < 0 ? nowMs - sinceMs >= WARN_AFTER_MS : nowMs - lastWarningMs >= AGAIN_MS;
        if (!isNews) return;
        lastWarningMs = nowMs;
        LOG.warn("{} has not been replicated from broker {} for {} s, and is or will soon be out of sync: {}",
                what, leader, (nowMs - sinceMs) / 1000, why);
    }

    /// Whether it has lasted long enough to be logged.
    boolean isLasting() {
        return lastWarningMs >= 0;
    }

    void isOver(Object what, int leader) {
        if (lastWarningMs >= 0) LOG.info("{} is being replicated from broker {} again", what, leader);
        sinceMs = -1;
        lastWarningMs = -1;
    }
}
