package moldau.client.net;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/// A future whose stages fail the client when they throw an `Error`. An ordinary future keeps the error in the next
/// stage, which often nobody reads: a heartbeat whose answer was half handled would then never be sent again.
final class ClientFuture<T> extends CompletableFuture<T> {
    private final ClientFailure failure;

    ClientFuture(ClientFailure failure) {
        this.failure = failure;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new ClientFuture<>(failure);
    }

    @Override
    public boolean complete(T value) {
        boolean isFirst = super.complete(value);
        failure.completed(this);
        return isFirst;
    }

    @Override
    public boolean completeExceptionally(Throwable why) {
        boolean isFirst = super.completeExceptionally(why);
        failure.completed(this);
        return isFirst;
    }

    @Override
    public CompletableFuture<T> whenComplete(BiConsumer<? super T, ? super Throwable> action) {
        return super.whenComplete((value, why) -> {
            try {
                action.accept(value, why);
            } catch (Error e) {
                throw reported(e);
            }
        });
    }

    @Override
    public CompletableFuture<Void> thenAccept(Consumer<? super T> action) {
        return super.thenAccept(value -> {
            try {
                action.accept(value);
            } catch (Error e) {
                throw reported(e);
            }
        });
    }

    @Override
    public CompletableFuture<Void> thenRun(Runnable action) {
        return super.thenRun(() -> {
            try {
                action.run();
            } catch (Error e) {
                throw reported(e);
            }
        });
    }

    @Override
    public <U> CompletableFuture<U> thenApply(Function<? super T, ? extends U> step) {
        return super.thenApply(value -> {
            try {
                return step.apply(value);
            } catch (Error e) {
                throw reported(e);
            }
        });
    }

    @Override
    public <U> CompletableFuture<U> thenCompose(Function<? super T, ? extends CompletionStage<U>> step) {
        return super.thenCompose(value -> {
            try {
                return step.apply(value);
            } catch (Error e) {
                throw reported(e);
            }
        });
    }

    @Override
    public <U> CompletableFuture<U> handle(BiFunction<? super T, Throwable, ? extends U> step) {
        return super.handle((value, why) -> {
            try {
                return step.apply(value, why);
            } catch (Error e) {
                throw reported(e);
            }
        });
    }

    private Error reported(Error error) {
        failure.report(error);
        return error;
    }
}
