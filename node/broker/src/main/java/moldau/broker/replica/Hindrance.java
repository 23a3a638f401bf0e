package moldau.broker.replica;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What keeps something from being copied. While leaders change there is always something for a
/// moment: it is told once it lasts, and then now and again.
final class Hindrance {
    private static final Logger LOG = LoggerFactory.getLogger(Hindrance.class);
    private static final long PATIENCE_MS = 10_000;
    private static final long AGAIN_MS = 300_000;

    /// -1 while there is none.
    private long sinceMs = -1;
    private long toldMs = -1;

    /// @param what is not copied, as in "`t-0 of epoch 3` is not copied from broker 2"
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
