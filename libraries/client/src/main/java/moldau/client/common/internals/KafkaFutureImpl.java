package moldau.client.common.internals;

import moldau.client.common.KafkaFuture;

/// A future that anybody can complete, as the tests of programs do when they stand in for an `Admin`.
public class KafkaFutureImpl<T> extends KafkaFuture<T> {
    @Override
    public boolean complete(T newValue) {
        return super.complete(newValue);
    }

    @Override
    public boolean completeExceptionally(Throwable newException) {
        return super.completeExceptionally(newException);
    }
}
