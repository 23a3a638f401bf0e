package moldau.console.api;

import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// A cached view of the cluster. It is refreshed periodically, but only while it is being requested, and for a while
/// afterwards if it [#lingers]. Callers get the cached view at once; only the first caller waits, and the first after a
/// long pause.
final class CachedView<T> {
    /// A cached view expires after this many refresh intervals.
    private static final int TOO_OLD = 8;

    /// How long [#soon] waits for the first view before it returns null.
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

    /// @param next computes the view from the previous one, which is null at first
    CachedView(long everyMs, UnaryOperator<T> next) {
        this(everyMs, next, _ -> true);
    }

    /// @param isWhole whether a view is complete; if not, the next one is computed at once
    CachedView(long everyMs, UnaryOperator<T> next, Predicate<T> isWhole) {
        this.next = next;
        this.isWhole = isWhole;
        this.everyNanos = TimeUnit.MILLISECONDS.toNanos(everyMs);
    }

    /// Keeps refreshing for `ms` after the last request, so that charts have no gap when the user briefly leaves the
    /// page.
    synchronized CachedView<T> lingers(long ms) {
        lingerNanos = TimeUnit.MILLISECONDS.toNanos(ms);
        return this;
    }

    private synchronized void asked() {
        askedNanos = System.nanoTime();
        if (lingerNanos == 0 || isSampling) return;
        isSampling = true;
        Thread.ofVirtual().start(this::sample);
    }

    /// Refreshes the view once per interval, aligned with the time steps of [TimeAxis]. A failure, such as an
    /// unreachable cluster or closed clients, stops the loop until the next request.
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

    /// Claims the next refresh for this thread. Returns false if a refresh is already running.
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
            // If another thread is already computing the first view, wait for it. Computing it twice would take longer.
            if (value == null && isBusy) await(FIRST_MS);
            if (value != null && System.nanoTime() - atNanos < everyNanos) return value;
        }
        return refresh();
    }

    /// Waits up to `ms` until there is a view, or the running refresh has failed.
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

    /// Starts a refresh in the background, unless one is running.
    void refreshSoon() {
        if (begins()) Thread.ofVirtual().start(this::refreshQuietly);
    }

    /// Returns the cached view however old it is, or null if there is none after a short wait.
    synchronized T soon() {
        asked();
        if (value == null || System.nanoTime() - atNanos >= everyNanos) refreshSoon();
        await(PATIENCE_MS);
        return value;
    }

    /// Like [#get], but refreshes synchronously if the cached view is incomplete.
    T whole() {
        T now = get();
        return isWhole.test(now) ? now : refresh();
    }

    /// Invalidates the cached view, so that a user who has changed something sees the change.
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
            // The failure is not lost: the cached view expires, and the next caller then refreshes it and gets the
            // exception.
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
            // A refresh that began before an invalidation may have missed the change.
            if (changes != changesBefore) expire();
            isBusy = false;
            notifyAll();
        }
        if (!isWhole.test(now)) refreshSoon();
        return now;
    }
}
