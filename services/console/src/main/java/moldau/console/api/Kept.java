package moldau.console.api;

import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// A view of the cluster that is worked out every so often, and only while somebody looks, or has
/// lately if it [#lingers]. Who asks gets the newest there is at once; only the first one waits, or who comes after
/// a long pause.
final class Kept<T> {
    /// A view this much older than it should be is not shown any more.
    private static final int TOO_OLD = 8;

    /// Who can do without a view waits no longer for the first one.
    private static final long PATIENCE_MS = 50;
    private static final long FIRST_MS = 10_000;

    private final UnaryOperator<T> next;
    private final Predicate<T> isWhole;
    private final long everyNanos;
    private T value;
    private long atNanos;
    private boolean isBusy;
    /// How often [#forget] was called.
    private long changes;
    private long lingerNanos;
    private long askedNanos;
    private boolean isSampling;

    /// @param next works out the view, given the one before (null at first)
    Kept(long everyMs, UnaryOperator<T> next) {
        this(everyMs, next, _ -> true);
    }

    /// @param isWhole whether a view has all that it should; if not, the next one is worked out at once
    Kept(long everyMs, UnaryOperator<T> next, Predicate<T> isWhole) {
        this.next = next;
        this.isWhole = isWhole;
        this.everyNanos = TimeUnit.MILLISECONDS.toNanos(everyMs);
    }

    /// Goes on for so long after the last look, so that charts have no gap where somebody looked away.
    synchronized Kept<T> lingers(long ms) {
        lingerNanos = TimeUnit.MILLISECONDS.toNanos(ms);
        return this;
    }

    private synchronized void asked() {
        askedNanos = System.nanoTime();
        if (lingerNanos == 0 || isSampling) return;
        isSampling = true;
        Thread.ofVirtual().start(this::sample);
    }

    /// Once in each of the [Moments]. A cluster that does not answer, or was closed, ends it until the next look.
    private void sample() {
        long everyMs = TimeUnit.NANOSECONDS.toMillis(everyNanos);
        try {
            while (isLookedAt()) {
                Thread.sleep(everyMs - System.currentTimeMillis() % everyMs);
                if (begins()) refresh();
            }
        } catch (InterruptedException | RuntimeException | Error _) {
            giveUp();
        } finally {
            synchronized (this) {
                isSampling = false;
            }
        }
    }

    private synchronized boolean isLookedAt() {
        return System.nanoTime() - askedNanos < lingerNanos;
    }

    /// Whether the caller is the one who works out the next view.
    private synchronized boolean begins() {
        if (isBusy) return false;
        isBusy = true;
        return true;
    }

    private synchronized void giveUp() {
        isBusy = false;
        notifyAll();
    }

    T get() {
        asked();
        synchronized (this) {
            long age = System.nanoTime() - atNanos;
            if (value != null && age < everyNanos) return value;
            if (value != null && age < everyNanos * TOO_OLD) {
                refreshSoon();
                return value;
            }
            // Somebody works the first one out already: two would take longer.
            if (value == null && isBusy) await(FIRST_MS);
            if (value != null && System.nanoTime() - atNanos < everyNanos) return value;
        }
        return refresh();
    }

    /// Until there is a view, or whoever works it out has given up.
    private synchronized void await(long ms) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
        try {
            for (long left = ms; value == null && isBusy && left > 0;
                    left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime())) {
                wait(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Has the next view worked out without waiting for it.
    void refreshSoon() {
        if (begins()) Thread.ofVirtual().start(this::refreshQuietly);
    }

    /// The newest view there is, however old; null if there is none within a moment.
    synchronized T soon() {
        asked();
        if (value == null || System.nanoTime() - atNanos >= everyNanos) refreshSoon();
        await(PATIENCE_MS);
        return value;
    }

    /// As [#get], and waits where what there is has gaps.
    T whole() {
        T now = get();
        return isWhole.test(now) ? now : refresh();
    }

    /// So that who changed something sees it.
    synchronized void forget() {
        changes++;
        expire();
    }

    private void expire() {
        atNanos = System.nanoTime() - everyNanos * TOO_OLD;
    }

    private void refreshQuietly() {
        try {
            refresh();
        } catch (RuntimeException | Error e) {
            // The old view grows too old, and then whoever asks is told why.
            giveUp();
        }
    }

    private T refresh() {
        T before;
        long changesBefore;
        synchronized (this) {
            before = value;
            changesBefore = changes;
        }
        T now = next.apply(before);
        synchronized (this) {
            value = now;
            atNanos = System.nanoTime();
            // A view that was begun before a change may lack it.
            if (changes != changesBefore) expire();
            isBusy = false;
            notifyAll();
        }
        if (!isWhole.test(now)) refreshSoon();
        return now;
    }
}
