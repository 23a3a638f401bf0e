package moldau.streams.engine.http;

import moldau.streams.state.AggregationWithHeaders;
import moldau.streams.state.ValueAndTimestamp;
import moldau.streams.state.ValueTimestampHeaders;
import moldau.streams.state.VersionedRecord;

/// One entry of a store.
///
/// @param key with its window if the store has windows
/// @param value null if the key was deleted
/// @param timestamp [#UNKNOWN] where the store has none
record StoreRow(Object key, Object value, long timestamp) {
    static final long UNKNOWN = -1;

    /// @param element the stored value, which may be wrapped with its timestamp or headers
    static StoreRow of(Object key, Object element) {
        return switch (element) {
            case ValueAndTimestamp<?> it -> new StoreRow(key, it.value(), it.timestamp());
            case ValueTimestampHeaders<?> it -> new StoreRow(key, it.value(), it.timestamp());
            case AggregationWithHeaders<?> it -> new StoreRow(key, it.aggregation(), UNKNOWN);
            case VersionedRecord<?> it -> new StoreRow(key, it.value(), it.timestamp());
            case null, default -> new StoreRow(key, element, UNKNOWN);
        };
    }
}
