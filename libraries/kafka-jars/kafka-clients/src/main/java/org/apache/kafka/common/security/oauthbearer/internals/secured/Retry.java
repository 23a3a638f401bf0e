package org.apache.kafka.common.security.oauthbearer.internals.secured;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/// Repeats a call to a token endpoint, and waits twice as long each time. See [ConfigurationUtils].
public final class Retry<R> {
    private final long firstWaitMs;
    private final long limitMs;

    /// @param limitMs after which no more attempts are made
    public Retry(long firstWaitMs, long limitMs) {
        if (firstWaitMs < 0 || limitMs < 0) {
            throw new IllegalArgumentException("A backoff cannot be negative: " + firstWaitMs + " and " + limitMs);
        }
        this.firstWaitMs = firstWaitMs;
        this.limitMs = limitMs;
    }

    /// @throws ExecutionException of the first attempt, if none succeeded
    public R execute(Retryable<R> attempt) throws ExecutionException {
        long startNanos = System.nanoTime();
        ExecutionException first = null;
        for (long waitMs = firstWaitMs; ; waitMs *= 2) {
            try {
                return attempt.call();
            } catch (UnretryableException hopeless) {
                throw first != null ? first : new ExecutionException(hopeless);
            } catch (ExecutionException failure) {
                if (first == null) first = failure;
            }
            waitMs = Math.min(waitMs, limitMs - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
            if (waitMs <= 0) throw first;
            try {
                Thread.sleep(waitMs);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw first;
            }
        }
    }
}
