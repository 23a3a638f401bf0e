package moldau.broker.mirror;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import moldau.base.Guard;
import moldau.base.Loop;

/// Combines futures that all complete on one event loop.
final class LoopFutures {
    private LoopFutures() {}

    static CompletableFuture<Void> done() {
        return CompletableFuture.completedFuture(null);
    }

    /// Runs `step` for all items, at most `atOnce` at a time. The first failure ends it.
    static <T> CompletableFuture<Void> each(
            Collection<T> items, int atOnce, Function<T, CompletableFuture<?>> step) {
        return inChunks(items, atOnce, chunk ->
                CompletableFuture.allOf(chunk.stream().map(step).toArray(CompletableFuture<?>[]::new)));
    }

    /// Runs `step` for one chunk of the items after the other.
    static <T> CompletableFuture<Void> inChunks(
            Collection<T> items, int size, Function<List<T>, CompletableFuture<Void>> step) {
        List<T> all = List.copyOf(items);
        CompletableFuture<Void> chain = done();
        for (int from = 0; from < all.size(); from += size) {
            List<T> chunk = all.subList(from, Math.min(all.size(), from + size));
            chain = chain.thenCompose(_ -> step.apply(chunk));
        }
        return chain;
    }

    /// Returns a future that does not fail, but gives the reason to `problems`.
    static CompletableFuture<Void> noting(CompletableFuture<?> step, Consumer<String> problems) {
        return step.handle((_, failure) -> {
            if (failure != null) problems.accept(MirrorFailure.message(failure));
            return null;
        });
    }

    /// Ends a chain of steps. A future would swallow an unexpected exception, so it is passed to the mirror's guard.
    static void finish(CompletableFuture<?> last, Loop loop, Guard guard) {
        last.whenComplete((_, bug) -> {
            if (bug == null) return;
            loop.insist(() -> guard.failed(bug instanceof CompletionException ? bug.getCause() : bug));
        });
    }
}
