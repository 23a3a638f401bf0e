package moldau.replication.leader;

import moldau.base.Clock;

/// A clock that only its test moves.
final class SteppedClock implements Clock {
    private long nanos;

    void pass(long moreNanos) {
        nanos += moreNanos;
    }

    @Override
    public long nowNanos() {
        return nanos;
    }

    @Override
    public long wallMs() {
        return nowMs();
    }
}
