package moldau.streams.engine.dsl;

/// The key and value types for the records of a stream-stream join that have no match yet. One store holds both sides,
/// ordered by timestamp, so that either side finds the oldest records of both when stream time advances.
final class Unmatched {
    private Unmatched() {
    }

    /// The store key of an unmatched record.
    record Key<K>(long timestamp, boolean isLeft, K key) {
    }

    /// The value of an unmatched record, and the side of the join that it came from.
    record Value<V>(boolean isLeft, V value) {
    }
}
