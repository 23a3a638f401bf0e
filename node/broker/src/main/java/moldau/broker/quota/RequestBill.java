package moldau.broker.quota;

import moldau.broker.connection.Bill;
import moldau.broker.connection.Request;
import moldau.wire.message.Api;

/// Charges one request to the byte rate and request time quotas. If both are exceeded, the longer throttle applies, not
/// their sum.
final class RequestBill implements Bill {
    private static final double NANOS_PER_PERCENT_SECOND = 10_000_000;

    private final ClientQuotas quotas;
    private final Request request;
    private final boolean isExempt;
    private final boolean reads;
    private boolean isLookedUp;
    /// Each of the two buckets is null if no such quota applies.
    private QuotaBucket bytes;
    private QuotaBucket time;
    private boolean isOverdrawn;
    private QuotaKind mutedBy;

    /// @param requestBytes of its frame
    /// @param isExempt from all quotas
    RequestBill(ClientQuotas quotas, Request request, int requestBytes, boolean isExempt) {
        this.quotas = quotas;
        this.request = request;
        this.isExempt = isExempt;
        this.reads = request.api() == Api.FETCH || request.api() == Api.SHARE_FETCH;
        if (request.api() != Api.PRODUCE) return;
        lookUp();
        long now = quotas.clock().nowNanos();
        isOverdrawn = bytes != null && bytes.takeBytes(requestBytes, now) < 0 || time != null && time.left(now) < 0;
    }

    /// Finds the buckets lazily, because a follower's fetch, which is exempt, is recognized only once its body is
    /// parsed.
    private void lookUp() {
        if (isLookedUp) return;
        isLookedUp = true;
        if (isExempt()) return;
        time = bucket(QuotaKind.REQUEST);
        if (reads || request.api() == Api.PRODUCE) bytes = bucket(bytesKind());
    }

    private boolean isExempt() {
        return isExempt || request.byFollower();
    }

    private QuotaKind bytesKind() {
        return reads ? QuotaKind.FETCH : QuotaKind.PRODUCE;
    }

    private QuotaBucket bucket(QuotaKind kind) {
        return quotas.bucket(kind, request.principal(), request.clientId());
    }

    @Override
    public boolean isOverdrawn() {
        return isOverdrawn;
    }

    /// A consumer over its quota still gets one window's worth of bytes and is then throttled, so that clients that
    /// share a bucket take turns. One that evades the throttle by reconnecting gets nothing once the debt exceeds a
    /// whole burst.
    @Override
    public int readBytesMax() {
        lookUp();
        if (bytes == null) return Integer.MAX_VALUE;
        double left = bytes.left(quotas.clock().nowNanos());
        if (left < -bytes.burst()) return 0;
        return (int) Math.max(1, Math.max(left, bytes.perSecond() * quotas.windowMs() / 1_000));
    }

    @Override
    public void worked(long nanos) {
        lookUp();
        if (time != null) time.takeWithCappedDebt(nanos / NANOS_PER_PERCENT_SECOND, quotas.clock().nowNanos());
        else if (isExempt()) quotas.exempted(nanos / NANOS_PER_PERCENT_SECOND);
    }

    @Override
    public int settle(long answerBytes, int saidMs) {
        lookUp();
        long now = quotas.clock().nowNanos();
        if (reads && bytes != null) bytes.takeBytes(answerBytes, now);
        int bytesMs = bytes == null ? 0 : bytes.debtMs(now);
        // Heartbeats and commits count as request time too, so a longer throttle could get a member removed from its
        // group.
        int timeMs = time == null ? 0 : Math.min(time.debtMs(now), quotas.windowMs());
        int ms = Math.max(saidMs, Math.max(bytesMs, timeMs));
        if (bytes != null) bytes.throttled(ms == bytesMs ? ms : 0, now);
        if (time != null) time.throttled(ms == timeMs ? ms : 0, now);
        if (ms == 0) return 0;
        mutedBy = ms == bytesMs ? bytesKind() : ms == timeMs ? QuotaKind.REQUEST : QuotaKind.CONTROLLER_MUTATION;
        quotas.muted(mutedBy, 1);
        return ms;
    }

    @Override
    public void unmuted() {
        quotas.muted(mutedBy, -1);
    }
}
