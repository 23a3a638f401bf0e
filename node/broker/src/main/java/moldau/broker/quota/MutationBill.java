package moldau.broker.quota;

import moldau.base.Clock;
import moldau.state.cluster.Problem;
import moldau.wire.Errors;
import moldau.wire.message.Api;

/// Charges the partitions that one request creates or deletes to the controller mutation quota (KIP-599). A topic of
/// any size passes unless the quota is already exceeded. Clients that are too old for THROTTLING_QUOTA_EXCEEDED are
/// only throttled.
public final class MutationBill {
    private final QuotaBucket bucket;
    private final Clock clock;
    private final boolean mayRefuse;
    private boolean isThrottled;

    /// @param bucket null without a limit
    MutationBill(QuotaBucket bucket, Clock clock, Api api, int version) {
        this.bucket = bucket;
        this.clock = clock;
        this.mayRefuse = switch (api) {
            case CREATE_TOPICS -> version >= 6;
            case DELETE_TOPICS -> version >= 5;
            default -> version >= 3;
        };
    }

    /// Charges one topic's partitions, or returns the error if the quota is exceeded.
    public Problem pay(int partitions) {
        if (bucket == null) return Problem.NONE;
        long now = clock.nowNanos();
        if (mayRefuse && bucket.debtMs(now) > 0) {
            isThrottled = true;
            return new Problem(Errors.THROTTLING_QUOTA_EXCEEDED, "The quota " + QuotaKind.CONTROLLER_MUTATION.key
                    + " for creating and deleting partitions is exceeded. Try again in " + bucket.debtMs(now) + " ms.");
        }
        boolean isInDebt = bucket.take(partitions, now) < 0;
        isThrottled |= isInDebt && !mayRefuse;
        return Problem.NONE;
    }

    /// Returns the response's throttle time in milliseconds, and records it for the metrics.
    public int settle() {
        if (bucket == null) return 0;
        long now = clock.nowNanos();
        int ms = isThrottled ? bucket.debtMs(now) : 0;
        bucket.throttled(ms, now);
        return ms;
    }
}
