package moldau.broker.quota;

import moldau.broker.connection.Bill;
import moldau.broker.connection.Request;
import moldau.wire.message.Api;

/// What one request costs in bytes and in time. Where both are used up the longer wait holds, not their sum.
final class RequestBill implements Bill {
    private static final double NANOS_PER_PERCENT_SECOND = 10_000_000;

    private final ClientQuotas quotas;
    private final Request request;
    private final boolean isExempt;
    private final boolean reads;
    private boolean isLookedUp;
    /// Null without a limit, as the next.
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

    /// Not before it is needed: whether a fetch is a follower's is known only when it has been read.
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

    /// A reader in debt still gets one window's worth and waits behind the others, so that those who share a bucket
    /// take turns. Who evades the wait by new connections gets nothing once the debt is a whole burst.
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
        if (time != null) time.takeForgivingly(nanos / NANOS_PER_PERCENT_SECOND, quotas.clock().nowNanos());
        else if (isExempt()) quotas.exempted(nanos / NANOS_PER_PERCENT_SECOND);
    }

    @Override
    public int settle(long answerBytes, int saidMs) {
        lookUp();
        long now = quotas.clock().nowNanos();
        if (reads && bytes != null) bytes.takeBytes(answerBytes, now);
        int bytesMs = bytes == null ? 0 : bytes.debtMs(now);
        // Heartbeats and commits pay with time, too: a longer wait would cost their clients their groups.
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
