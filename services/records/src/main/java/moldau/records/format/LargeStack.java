package moldau.records.format;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// Runs work that recurses deeper than a usual thread's stack allows. Only the part that is used takes memory.
public final class LargeStack {
    /// Enough to encode and validate the deepest JSON that is accepted.
    public static final LargeStack FOR_VALUES = new LargeStack(16 << 20);

    private final Executor threads;

    public LargeStack(long stackBytes) {
        threads = Thread.ofPlatform().daemon().stackSize(stackBytes)::start;
    }

    /// Runs work without side effects on the caller's stack, and again on the large one if that is too small.
    public <T> T ifNeeded(Supplier<T> work) {
        try {
            return work.get();
        } catch (StackOverflowError _) {
            return call(work);
        }
    }

    /// Throws what the work throws. Callers take turns, because one such stack at a time is all that a node can spare.
    public synchronized <T> T call(Supplier<T> work) {
        try {
            return CompletableFuture.supplyAsync(work, threads).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error error) throw error;
            throw (RuntimeException) e.getCause();
        }
    }
}
