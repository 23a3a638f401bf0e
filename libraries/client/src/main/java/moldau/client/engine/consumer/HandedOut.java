package moldau.client.engine.consumer;

/// Whether a consumer hands out records or whole batches, and what they become.
public sealed interface HandedOut<R> {
    record AsRecords<R>(Shape<R> shape) implements HandedOut<R> {}

    record AsBatches<R>(WholeBatches<R> shape) implements HandedOut<R> {}
}
