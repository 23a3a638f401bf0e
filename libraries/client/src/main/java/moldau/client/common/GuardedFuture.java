package moldau.client.common;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// A future that the application can wait for and chain callbacks to, but cannot complete.
final class GuardedFuture<T> extends CompletableFuture<T> {
    boolean succeed(T value) {
        return super.complete(value);
    }

    boolean fail(Throwable why) {
        return super.completeExceptionally(why);
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new GuardedFuture<>();
    }

    @Override
    public boolean complete(T value) {
        throw notYours();
    }

    @Override
    public boolean completeExceptionally(Throwable why) {
        throw notYours();
    }

    @Override
    public void obtrudeValue(T value) {
        throw notYours();
    }

    @Override
    public void obtrudeException(Throwable why) {
        throw notYours();
    }

    @Override
    public CompletableFuture<T> completeAsync(Supplier<? extends T> supplier, java.util.concurrent.Executor executor) {
        throw notYours();
    }

    @Override
    public CompletableFuture<T> completeOnTimeout(T value, long timeout, TimeUnit unit) {
        throw notYours();
    }

    /// Sets the timeout on a copy. The JDK's implementation would call `completeExceptionally`, which this class
    /// rejects, so the timeout would silently never fire.
    @Override
    public CompletableFuture<T> orTimeout(long timeout, TimeUnit unit) {
        var copy = new CompletableFuture<T>();
        whenComplete((value, why) -> {
            if (why == null) copy.complete(value);
            else copy.completeExceptionally(why);
        });
        return copy.orTimeout(timeout, unit);
    }

    private static UnsupportedOperationException notYours() {
        return new UnsupportedOperationException("Only the client completes its futures.");
    }
}
