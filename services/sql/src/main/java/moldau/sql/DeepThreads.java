package moldau.sql;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/// Runs work on threads with large stacks. DuckDB binds an expression by recursion on the caller's thread, and a sum
/// of several hundred terms would crash the process on a usual one.
final class DeepThreads {
    private static final long STACK_BYTES = 64 << 20;

    private DeepThreads() {}

    /// Waits until all tasks have ended, and returns their results in order, or throws what one has thrown.
    static <T> List<T> run(List<Supplier<T>> tasks) {
        List<CompletableFuture<T>> results = tasks.stream().map(each -> CompletableFuture.supplyAsync(each,
                task -> Thread.ofPlatform().name("sql").stackSize(STACK_BYTES).start(task))).toList();
        try {
            CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new)).join();
            return results.stream().map(CompletableFuture::join).toList();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error error) throw error;
            throw (RuntimeException) e.getCause();
        }
    }
}
