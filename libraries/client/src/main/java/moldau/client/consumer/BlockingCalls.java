package moldau.client.consumer;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.common.errors.InterruptException;
import moldau.client.common.errors.Translation;
import moldau.client.common.errors.WakeupException;
import moldau.client.engine.ClientThreads;
import moldau.client.engine.group.CoordinatorFinder;

/// Makes a consumer's blocking calls end on a timeout, a `wakeup()` or an interrupt.
final class BlockingCalls {
    /// The cap on timeouts, which is practically infinite but does not overflow when it is added to the clock.
    private static final Duration FOREVER = Duration.ofDays(36_500);
    private static final long AGAIN_MS = 100;

    private final ClientThreads threads = new ClientThreads("consumer-lookup");
    private volatile boolean isWoken;
    private volatile boolean isDeaf;
    /// Null unless [#ask] waits. A permit only makes it look, so that one wakeup cannot end two calls.
    private volatile Semaphore news;

    static Duration limited(Duration timeout) {
        if (timeout.isNegative()) throw new IllegalArgumentException("A timeout cannot be negative: " + timeout);
        return timeout.compareTo(FOREVER) > 0 ? FOREVER : timeout;
    }

    /// Makes the current or the next wait throw a [WakeupException]. Any thread may call this.
    void wake() {
        if (isDeaf) return;
        isWoken = true;
        if (news instanceof Semaphore waiting) waiting.release();
    }

    /// Disables pending and future wakeups.
    void stopWaking() {
        isDeaf = true;
    }

    /// Throws if the caller has to stop waiting.
    ///
    /// @throws WakeupException if a wakeup is pending, which this clears
    /// @throws InterruptException if the thread is interrupted
    void check() {
        checkInterrupt();
        if (!isWoken || isDeaf) return;
        isWoken = false;
        throw new WakeupException();
    }

    static void checkInterrupt() {
        if (!Thread.currentThread().isInterrupted()) return;
        throw new InterruptException("The consumer's thread is interrupted.");
    }

    /// Runs a blocking request on another thread, so that a wakeup can end the wait for it. Retriable failures are
    /// retried until the timeout. The thread is not virtual, because the caller may hold the only carrier.
    <A> A ask(Duration timeout, String what, Supplier<A> question) {
        long timeoutMs = limited(timeout).toMillis();
        var answer = new CompletableFuture<A>();
        var lastFailure = new AtomicReference<RuntimeException>();
        var permits = new Semaphore(0);
        answer.whenComplete((_, _) -> permits.release());
        news = permits;
        Thread asker = null;
        try {
            check();
            asker = threads.newThread(() -> insist(question, answer, lastFailure));
            asker.start();
            long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
            while (permits.tryAcquire(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS) && !answer.isDone()) {
                check();
            }
            return answer.get(0, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            RuntimeException why = lastFailure.get();
            throw new moldau.client.common.errors.TimeoutException("The cluster did not return " + what + " within "
                    + timeoutMs + " ms" + (why == null ? "." : ": " + why.getMessage()), why);
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        } catch (ExecutionException e) {
            throw translated(e.getCause());
        } finally {
            news = null;
            answer.cancel(false);
            if (asker != null) asker.interrupt();
        }
    }

    /// Waits for the threads of earlier calls of [#ask], which end a moment after their call.
    void awaitThreads() {
        threads.awaitEnd();
    }

    private static <A> void insist(
            Supplier<A> question, CompletableFuture<A> answer, AtomicReference<RuntimeException> lastFailure) {
        while (!answer.isDone()) {
            try {
                answer.complete(question.get());
            } catch (RuntimeException | Error e) {
                if (CoordinatorFinder.passes(e)) lastFailure.set((RuntimeException) e);
                else answer.completeExceptionally(e);
                if (!answer.isDone()) LockSupport.parkNanos(AGAIN_MS * 1_000_000);
            }
        }
    }

    private static RuntimeException translated(Throwable why) {
        if (why instanceof Refused || why instanceof Unreachable) return Translation.of((RuntimeException) why);
        return why instanceof RuntimeException e ? e : new IllegalStateException(why);
    }
}
