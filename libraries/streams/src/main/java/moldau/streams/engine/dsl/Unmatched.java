package moldau.streams.engine.dsl;

/// Records of a stream join that have no partner yet. One store holds those of both sides, ordered
/// by time, so that whoever moves the time finds the oldest ones of either side first.
final class Unmatched {
    private Unmatched() {
    }

    /// Where a record waits.
    record Key<K>(long timestamp, boolean isLeft, K key) {
    }

    /// A record's value.
    record Value<V>(boolean isLeft, V value) {
    }
}
