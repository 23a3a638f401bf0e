package moldau.streams.engine.snapshot;

import moldau.streams.engine.task.RemainingTime;
import moldau.streams.engine.task.RestoreStatus;

/// Tracks an outgoing snapshot transfer, to decide whether a closing instance should wait for it. The receiver's task
/// may be blocked meanwhile, so a transfer that cannot finish in time is abandoned immediately.
final class SendingProgress {
    private final RemainingTime pace = new RemainingTime();
    private long leftBytes;
    private long leftMs;
    private long advancedAtMs;

    SendingProgress(long bytes, long nowMs) {
        leftBytes = bytes;
        advanced(0, nowMs);
    }

    synchronized void advanced(long bytes, long nowMs) {
        leftBytes -= bytes;
        leftMs = pace.leftMs(leftBytes, nowMs);
        advancedAtMs = nowMs;
    }

    /// @param timeLeftMs until the instance must have ended
    /// @param patienceMs how long a snapshot may make no progress
    synchronized boolean isWorthWaiting(long nowMs, long timeLeftMs, long patienceMs) {
        return nowMs - advancedAtMs < patienceMs && (leftMs == RestoreStatus.UNKNOWN || leftMs <= timeLeftMs);
    }
}
