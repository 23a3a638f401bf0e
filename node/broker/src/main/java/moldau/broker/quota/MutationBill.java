package moldau.broker.quota;

import moldau.base.Clock;
import moldau.state.cluster.Problem;
import moldau.wire.Errors;
import moldau.wire.message.Api;

/// What one question to the controller costs in partitions made and deleted (KIP-599). A topic passes as long as there
/// is no debt, whatever its size. Clients that are too old to understand a refusal get none, and wait instead.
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

    /// Pays for one topic's partitions, or says why not.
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

    /// The question is answered.
    ///
    /// @return how long the asker has to wait
    public int settle() {
        if (bucket == null) return 0;
        long now = clock.nowNanos();
        int ms = isThrottled ? bucket.debtMs(now) : 0;
        bucket.throttled(ms, now);
        return ms;
    }
}
