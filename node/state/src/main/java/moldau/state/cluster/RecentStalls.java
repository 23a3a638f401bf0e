package moldau.state.cluster;

import java.util.ArrayList;
import java.util.List;

/// The stalls of disks and event loops from which brokers have lately recovered. Where several brokers stall, as on
/// shared storage, another leader would do no better. So a broker's trouble counts as its own failure only when it
/// lasts clearly longer than that of the others.
final class RecentStalls {
    private static final long KEPT_MS = 120_000;
    /// No broker reports itself as stalled sooner.
    private static final long STALL_MS_MIN = 2_000;
    private static final int MARGIN = 2;
    /// A disk that hangs for good must not hide behind the stalls of others for longer.
    private static final long USUAL_MS_MAX = 10_000;

    private final List<Stall> stalls = new ArrayList<>();

    private record Stall(int broker, long forMs, long heardMs) {}

    void hear(int broker, long forMs, long nowMs) {
        if (forMs < STALL_MS_MIN) return;
        long cappedMs = Math.min(forMs, USUAL_MS_MAX / MARGIN);
        stalls.removeIf(each -> nowMs - each.heardMs >= KEPT_MS || each.broker == broker && each.forMs <= cappedMs);
        stalls.add(new Stall(broker, cappedMs, nowMs));
    }

    /// Whether other brokers have stalled for about as long.
    boolean isUsual(int broker, long forMs, long nowMs) {
        return stalls.stream().anyMatch(
                each -> each.broker != broker && nowMs - each.heardMs < KEPT_MS && forMs < MARGIN * each.forMs);
    }
}
