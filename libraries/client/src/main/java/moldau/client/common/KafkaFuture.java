package moldau.client.common;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// The future result of an admin call. A future that is derived from another one fails or is cancelled with it.
public class KafkaFuture<T> implements Future<T> {
    private final GuardedFuture<T> answer = new GuardedFuture<>();

    public KafkaFuture() {
    }

    /// As [java.util.function.Function].
    @FunctionalInterface
    public interface BaseFunction<A, B> {
        B apply(A a);
    }

    /// As [java.util.function.BiConsumer].
    @FunctionalInterface
    public interface BiConsumer<A, B> {
        void accept(A a, B b);
    }

    public static <U> KafkaFuture<U> completedFuture(U value) {
        var future = new KafkaFuture<U>();
        future.complete(value);
        return future;
    }

    /// Returns a future that completes as the stage does.
    public static <U> KafkaFuture<U> of(CompletionStage<U> stage) {
        var future = new KafkaFuture<U>();
        stage.whenComplete((value, why) -> future.settle(value, bare(why)));
        return future;
    }

    /// Returns a future that completes when all have completed, and fails if one of them fails.
    public static KafkaFuture<Void> allOf(KafkaFuture<?>... futures) {
        return of(CompletableFuture.allOf(Stream.of(futures).map(each -> each.toCompletionStage().toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new)));
    }

    public CompletionStage<T> toCompletionStage() {
        return answer;
    }

    public <R> KafkaFuture<R> thenApply(BaseFunction<T, R> function) {
        var next = new KafkaFuture<R>();
        answer.whenComplete((value, why) -> {
            try {
                next.settle(why == null ? function.apply(value) : null, bare(why));
            } catch (Throwable thrown) {
                next.completeExceptionally(thrown);
            }
        });
        return next;
    }

    /// Runs the action when this future completes. An exception from the action fails the result, unless this future
    /// has failed.
    public KafkaFuture<T> whenComplete(BiConsumer<? super T, ? super Throwable> action) {
        var next = new KafkaFuture<T>();
        answer.whenComplete((value, why) -> {
            try {
                action.accept(value, bare(why));
                next.settle(value, bare(why));
            } catch (Throwable thrown) {
                next.completeExceptionally(why == null ? thrown : bare(why));
            }
        });
        return next;
    }

    private void settle(T value, Throwable why) {
        if (why == null) complete(value);
        else completeExceptionally(why);
    }

    protected boolean complete(T newValue) {
        return answer.succeed(newValue);
    }

    protected boolean completeExceptionally(Throwable newException) {
        // The JDK unwraps one CompletionException. If the failure itself is of that class, it is wrapped again to
        // survive that.
        return answer.fail(newException instanceof CompletionException
                ? new CompletionException(newException) : newException);
    }

    private static Throwable bare(Throwable why) {
        return why instanceof CompletionException && why.getCause() != null ? why.getCause() : why;
    }

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
        return answer.cancel(mayInterruptIfRunning);
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        try {
            return answer.get();
        } catch (CancellationException cancelled) {
            throw first(cancelled);
        }
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        try {
            return answer.get(timeout, unit);
        } catch (CancellationException cancelled) {
            throw first(cancelled);
        }
    }

    /// Returns the original cancellation, which the JDK wraps in a new exception on each `get`.
    private static CancellationException first(CancellationException thrown) {
        return thrown.getCause() instanceof CancellationException original ? original : thrown;
    }

    /// Returns the result, or `valueIfAbsent` if the future has not completed.
    public T getNow(T valueIfAbsent) throws InterruptedException, ExecutionException {
        return answer.isDone() ? get() : valueIfAbsent;
    }

    @Override
    public boolean isCancelled() {
        return answer.isCancelled();
    }

    public boolean isCompletedExceptionally() {
        return answer.isCompletedExceptionally();
    }

    @Override
    public boolean isDone() {
        return answer.isDone();
    }

    @Override
    public String toString() {
        return answer.handle((value, why) -> "KafkaFuture{value=" + value + ",exception=" + bare(why) + ",done=true}")
                .getNow("KafkaFuture{value=null,exception=null,done=false}");
    }
}
