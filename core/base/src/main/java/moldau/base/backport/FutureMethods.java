package moldau.base.backport;

import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/// The methods that futures and executors got in Java 19 and 21.
public final class FutureMethods {
    private record Outcome<T>(FutureState state, T result, Throwable failure) {}

    private FutureMethods() {}

    public static FutureState state(Future<?> future) {
        return outcome(future).state();
    }

    public static <T> T resultNow(Future<T> future) {
        return expect(FutureState.SUCCESS, future).result();
    }

    public static Throwable exceptionNow(Future<?> future) {
        return expect(FutureState.FAILED, future).failure();
    }

    private static <T> Outcome<T> expect(FutureState state, Future<T> future) {
        Outcome<T> outcome = outcome(future);
        if (outcome.state() != state) {
            throw new IllegalStateException("The future's state is " + outcome.state() + ", not " + state);
        }
        return outcome;
    }

    private static <T> Outcome<T> outcome(Future<T> future) {
        if (!future.isDone()) return new Outcome<>(FutureState.RUNNING, null, null);
        boolean wasInterrupted = false;
        try {
            while (true) {
                try {
                    return new Outcome<>(FutureState.SUCCESS, future.get(), null);
                } catch (ExecutionException failed) {
                    return new Outcome<>(FutureState.FAILED, null, failed.getCause());
                } catch (CancellationException _) {
                    return new Outcome<>(FutureState.CANCELLED, null, null);
                } catch (InterruptedException _) {
                    wasInterrupted = true;
                }
            }
        } finally {
            if (wasInterrupted) Thread.currentThread().interrupt();
        }
    }

    /// Waits for the executor's tasks. An interrupt stops them, and is kept for the caller.
    public static void close(ExecutorService executor) {
        executor.shutdown();
        boolean wasInterrupted = false;
        while (!executor.isTerminated()) {
            try {
                executor.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
            } catch (InterruptedException _) {
                wasInterrupted = true;
                executor.shutdownNow();
            }
        }
        if (wasInterrupted) Thread.currentThread().interrupt();
    }

    public static ExecutorService newVirtualThreadPerTaskExecutor() {
        return Executors.newCachedThreadPool(ThreadMethods.ofVirtual().factory());
    }
}
