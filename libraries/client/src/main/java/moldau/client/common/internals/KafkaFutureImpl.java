package moldau.client.common.internals;

import moldau.client.common.KafkaFuture;

/// A future that any code can complete. Tests use it to mock an `Admin`.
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
