package moldau.client.net;

import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import moldau.base.Saturating;
import moldau.base.os.OsClock;
import moldau.client.Unreachable;

/// How commands and services wait for a condition, or retry: attempts with pauses between them, up to a timeout.
///
/// ```java
///   if (!Wait.on(links).upTo(5_000).until(this::isDone)) throw notDone();
/// ```
///
/// The time counts from the wait's creation, so several loops can share one timeout. An attempt follows each pause,
/// even if the time has run out meanwhile. An interrupt ends a pause with [Unreachable#interrupted], as it ends a
/// client's call, so that it is never mistaken for a timeout. One thread uses a wait.
public final class Wait {
    private static final long USUAL_PAUSE_MS = 50;

    private final LongSupplier nowMs;
    private final LongPredicate sleep;
    private final long beganMs;
    private long timeoutMs = Saturating.NEVER;
    private long pauseMs = USUAL_PAUSE_MS;
    private long longestPauseMs;
    private long pauses;

    /// @param sleep takes milliseconds, and returns false if the thread was interrupted
    Wait(LongSupplier nowMs, LongPredicate sleep) {
        this.nowMs = nowMs;
        this.sleep = sleep;
        this.beganMs = nowMs.getAsLong();
    }

    /// Begins a wait by a client's clock, which may be simulated. It has short pauses, and no timeout.
    public static Wait on(Links links) {
        return new Wait(links::nowMs, links::sleep);
    }

    /// As [#on], by the machine's clock, for code that has no client.
    public static Wait inRealTime() {
        return new Wait(OsClock.CLOCK::nowMs, Wait::sleepThread);
    }

    private static boolean sleepThread(long ms) {
        try {
            Thread.sleep(ms);
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// Sets the timeout. With zero or less, there is only one attempt.
    public Wait upTo(long ms) {
        timeoutMs = ms;
        return this;
    }

    /// Sets the pause between two attempts.
    public Wait every(long ms) {
        assert ms > 0 : ms;
        pauseMs = ms;
        return this;
    }

    /// Makes each pause twice as long as the one before, up to this length.
    public Wait doublingTo(long ms) {
        longestPauseMs = ms;
        return this;
    }

    /// Returns true as soon as the condition holds, or false after the timeout.
    public boolean until(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            if (!again()) return false;
        }
        return true;
    }

    /// Returns the result of the first attempt that succeeds. A failure that is not temporary is thrown at once, and
    /// the last temporary one after the timeout.
    public <T> T retry(Supplier<T> attempt, Predicate<RuntimeException> isTemporary) {
        while (true) {
            try {
                return attempt.get();
            } catch (RuntimeException e) {
                if (!isTemporary.test(e) || !again()) throw e;
            }
        }
    }

    /// Pauses before another attempt. After the timeout, it returns false at once.
    public boolean again() {
        if (isOver()) return false;
        pause();
        return true;
    }

    /// Makes the next pause, whatever the timeout.
    public void pause() {
        pause(pauseMs);
        if (pauseMs < longestPauseMs) pauseMs = Math.min(Saturating.times(pauseMs, 2), longestPauseMs);
    }

    /// Makes a pause of another length, such as one that a server has asked for.
    public void pause(long ms) {
        if (ms > 0 && !sleep.test(ms)) throw Unreachable.interrupted();
        pauses++;
    }

    public boolean isOver() {
        return elapsedMs() >= timeoutMs;
    }

    public long elapsedMs() {
        return nowMs.getAsLong() - beganMs;
    }

    /// The number of pauses so far, which is 0 during the first attempt.
    public long pauses() {
        return pauses;
    }
}
