package moldau.broker.partition;

import java.util.Arrays;
import moldau.base.Allowance;
import moldau.base.Clock;
import moldau.base.Saturating;

/// How many bytes a second may pass, measured over the last samples (KIP-73). Bytes that were moved
/// are recorded after the fact, so one answer may go over; then nothing more moves until the rate
/// has come down. Shared by loops, and touched for throttled replicas only.
///
/// The samples forget what is older than their window, however large it was. So what the throttle itself let through
/// is also kept as a debt, which only time pays off: a batch of many windows' worth is waited for in full.
public final class Throttle {
    /// No limit.
    public static final long NONE = Long.MAX_VALUE;

    /// A paced throttle saves up no more than this, because what it has saved is copied in one burst.
    private static final double PACED_CREDIT_SECONDS = 0.25;
    private static final double OVERDRAFT_SECONDS = 0.5;
    /// A paced copy asks for at least this much time's worth of bytes at once.
    private static final long PACE_MS = 10;
    /// After this long, a copy that is held back looks again, because the limit may have changed.
    private static final long PAUSE_MS_MAX = 100;
    /// A window of more samples is measured in fewer and longer ones.
    private static final int SAMPLES_MAX = 1024;

    private final Clock clock;
    private final long sampleNanos;
    private final long[] bytes;
    private final double creditSeconds;
    private long current;
    private long firstNanos = Long.MIN_VALUE;
    private volatile long perSecond = NONE;
    /// Bytes that were let through and are not paid off yet, or a credit of at most `creditSeconds`.
    private Allowance allowance;

    /// @param samples `replication.quota.window.num`
    /// @param sampleSeconds `replication.quota.window.size.seconds`
    public Throttle(Clock clock, int samples, int sampleSeconds) {
        this(clock, samples, sampleSeconds, (double) samples * sampleSeconds);
    }

    private Throttle(Clock clock, int samples, int sampleSeconds, double creditSeconds) {
        assert samples > 0 : samples;
        assert sampleSeconds > 0 : sampleSeconds;
        this.clock = clock;
        this.bytes = new long[Math.min(samples, SAMPLES_MAX)];
        this.sampleNanos = (long) (1e9 * sampleSeconds * ((double) samples / bytes.length));
        this.creditSeconds = creditSeconds;
    }

    /// A throttle for the side that decides when to copy. It lets bytes through in a steady stream of small portions.
    /// The same bytes in bursts would occupy the event loops and the network for so long that producers notice.
    public static Throttle paced(Clock clock, int samples, int sampleSeconds) {
        return new Throttle(clock, samples, sampleSeconds, PACED_CREDIT_SECONDS);
    }

    /// @param perSecond bytes; [#NONE] for no limit
    public synchronized void limit(long perSecond) {
        if (this.perSecond == NONE) allowance = Allowance.empty(perSecond, creditSeconds, clock.nowNanos());
        else allowance.limit(perSecond, clock.nowNanos());
        this.perSecond = perSecond;
    }

    /// The most bytes worth asking for at once, for one partition. A batch that is larger still passes whole.
    public int portionBytes() {
        return (int) Math.max(1, Math.min(Integer.MAX_VALUE, perSecond * windowSeconds()));
    }

    /// The bytes that a paced copy asks for at once, for one partition. On a slow link the portions are larger, so
    /// that a single partition still reaches the rate.
    ///
    /// @param roundTripMs how long the last portion took to arrive
    public int pacedBytes(long roundTripMs) {
        return (int) Math.max(1, Math.min(portionBytes(), perSecond / 1e3 * Math.max(PACE_MS, roundTripMs)));
    }

    /// How long a copy that is held back should wait before it asks again.
    public synchronized long pauseMs() {
        double debtMs = perSecond == NONE ? 0 : 1e3 * allowance.debtSeconds(clock.nowNanos());
        if (debtMs > 0) return (long) Math.min(PAUSE_MS_MAX, Math.ceil(debtMs));
        // Without a debt, it is the traffic of in-sync replicas that has used up the rate.
        return PACE_MS;
    }

    /// Counts bytes that this throttle let through.
    public void charge(long moved) {
        if (perSecond == NONE) return;
        synchronized (this) {
            record(moved);
            allowance.take(moved, clock.nowNanos());
        }
    }

    /// Counts bytes of a replica in sync, which are never held back. They leave no debt: a busy hour would else stop
    /// the replicas that catch up for hours after it.
    public void record(long moved) {
        if (perSecond == NONE) return;
        synchronized (this) {
            turn();
            bytes[(int) (current % bytes.length)] += moved;
        }
    }

    public boolean isExceeded() {
        if (perSecond == NONE) return false;
        synchronized (this) {
            return measured() > perSecond || allowance.left(clock.nowNanos()) < 0;
        }
    }

    /// Whether the debt is so high that not even urgent bytes should pass.
    public synchronized boolean isOverdrawn() {
        return perSecond != NONE && allowance.debtSeconds(clock.nowNanos()) > OVERDRAFT_SECONDS;
    }

    private double windowSeconds() {
        return bytes.length * (sampleNanos / 1e9);
    }

    /// Bytes that passed in a second lately; 0 without a limit, when nothing is throttled.
    public double measured() {
        if (perSecond == NONE) return 0;
        synchronized (this) {
            turn();
            long sum = 0;
            for (long each : bytes) sum += each;
            // What was not measured yet counts as time from the first record on, one sample at least.
            long spanNanos = Math.min(clock.nowNanos() - firstNanos, Saturating.times(bytes.length, sampleNanos));
            return sum / (Math.max(spanNanos, sampleNanos) / 1e9);
        }
    }

    /// Empties the samples whose time has passed.
    private void turn() {
        long now = clock.nowNanos();
        if (firstNanos == Long.MIN_VALUE) firstNanos = now;
        long sample = (now - firstNanos) / sampleNanos;
        if (sample - current >= bytes.length) {
            Arrays.fill(bytes, 0);
            firstNanos = now;
            current = 0;
            return;
        }
        while (current < sample) bytes[(int) (++current % bytes.length)] = 0;
    }
}
