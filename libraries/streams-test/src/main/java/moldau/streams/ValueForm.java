package moldau.streams;

import moldau.client.common.header.internals.RecordHeaders;
import moldau.streams.state.AggregationWithHeaders;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.TimestampedKeyValueStore;
import moldau.streams.state.TimestampedKeyValueStoreWithHeaders;
import moldau.streams.state.TimestampedWindowStore;
import moldau.streams.state.TimestampedWindowStoreWithHeaders;
import moldau.streams.state.ValueAndTimestamp;
import moldau.streams.state.ValueTimestampHeaders;

/// Converts between a store's elements and the form that a test requested: plain values, or values with timestamps.
enum ValueForm {
    VALUES {
        @Override
        Object shown(Object element) {
            return switch (element) {
                case ValueAndTimestamp<?> timestamped -> timestamped.value();
                case ValueTimestampHeaders<?> whole -> whole.value();
                case AggregationWithHeaders<?> whole -> whole.aggregation();
                case null, default -> element;
            };
        }

        @Override
        Object stored(Object shown, Object store) {
            if (shown == null) return null;
            return store instanceof TimestampedKeyValueStore
                    || store instanceof TimestampedWindowStore
                    ? ValueAndTimestamp.make(shown, UNKNOWN)
                    : store instanceof TimestampedKeyValueStoreWithHeaders
                    || store instanceof TimestampedWindowStoreWithHeaders
                    ? ValueTimestampHeaders.make(shown, UNKNOWN, new RecordHeaders()) : shown;
        }
    },
    TIMESTAMPED {
        @Override
        Object shown(Object element) {
            return element instanceof ValueTimestampHeaders<?> whole
                    ? ValueAndTimestamp.make(whole.value(), whole.timestamp()) : element;
        }

        @Override
        Object stored(Object shown, Object store) {
            return shown instanceof ValueAndTimestamp<?> given
                    && (store instanceof TimestampedKeyValueStoreWithHeaders
                            || store instanceof TimestampedWindowStoreWithHeaders)
                    ? ValueTimestampHeaders.make(
                            given.value(), given.timestamp(), new RecordHeaders()) : shown;
        }
    };

    /// The timestamp of a value that a test puts without one.
    private static final long UNKNOWN = -1;

    abstract Object shown(Object element);

    /// Wraps a value that a test puts into the element type of `store`.
    abstract Object stored(Object shown, Object store);

    @SuppressWarnings("unchecked")
    <V> V show(Object element) {
        return (V) shown(element);
    }

    <K, E, V> KeyValueIterator<K, V> show(KeyValueIterator<K, E> entries) {
        return new KeyValueIterator<>() {
            @Override
            public boolean hasNext() {
                return entries.hasNext();
            }

            @Override
            public KeyValue<K, V> next() {
                KeyValue<K, E> next = entries.next();
                return new KeyValue<>(next.key, show(next.value));
            }

            @Override
            public K peekNextKey() {
                return entries.peekNextKey();
            }

            @Override
            public void close() {
                entries.close();
            }
        };
    }
}
