package moldau.streams.engine.store;

import java.util.function.Function;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.client.common.serialization.Deserializer;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serializer;
import moldau.streams.state.AggregationWithHeaders;
import moldau.streams.state.ValueAndTimestamp;
import moldau.streams.state.ValueTimestampHeaders;

/// Serializes and deserializes a store's elements: the value alone, or with its timestamp and headers.
///
/// @param <E> the elements: values, [ValueAndTimestamp]s, or [ValueTimestampHeaders]s
/// @param <V> the values in them
abstract sealed class ElementFormat<E, V> {
    private final Serde<V> given;
    private Serde<V> serde;
    private Serializer<V> serializer;
    private Deserializer<V> deserializer;
    private String topic;

    private ElementFormat(Serde<V> serde) {
        this.given = serde;
    }

    /// Resolves the value serde, which is the application's default if none was given.
    void init(StoreContext context, String store) {
        chooseSerde(DefaultSerdes.of(context), store, context.changelog(store));
    }

    void chooseSerde(DefaultSerdes defaults, String store, String changelog) {
        serde = defaults.serde(given, store, false);
        serializer = serde.serializer();
        deserializer = serde.deserializer();
        topic = changelog;
    }

    /// @param element null stays null
    abstract byte[] write(E element, Headers headers);

    /// @param stored null stays null
    abstract E read(byte[] stored);

    abstract ValueLayout layout();

    /// Deserializes only the value of a stored element.
    V value(byte[] stored) {
        if (stored == null) return null;
        return layout().hasHeaders() ? value(stored, HeaderBytes.read(stored))
                : deserializer.deserialize(topic, layout().value(stored));
    }

    /// Returns the headers with which to deserialize an entry's key.
    ///
    /// @param ofDelete the record's headers, which are used if the entry is a delete
    /// @return null for stores without headers
    Headers headers(byte[] stored, Headers ofDelete) {
        if (!layout().hasHeaders()) return null;
        return stored == null ? ofDelete : HeaderBytes.read(stored);
    }

    /// Makes a change in a store that keeps headers. What serializers add goes with the element, or for a delete with
    /// a copy of the record's headers: it reaches the changelog, and not the records that are forwarded afterwards.
    <R> R change(StoreContext context, E element, Function<Headers, R> change) {
        if (element instanceof ValueTimestampHeaders<?> whole) return change.apply(whole.headers());
        if (element instanceof AggregationWithHeaders<?> whole) return change.apply(whole.headers());
        Headers before = context.headers();
        context.headers(new RecordHeaders(before));
        try {
            return change.apply(context.headers());
        } finally {
            context.headers(before);
        }
    }

    V value(byte[] stored, Headers headers) {
        return deserializer.deserialize(topic, headers, layout().value(stored));
    }

    byte[] valueBytes(V value, Headers headers) {
        return value == null ? null : serializer.serialize(topic, headers, value);
    }

    /// Serializes a value without the current record's headers, so that any thread can call it.
    byte[] bytes(V value) {
        return value == null ? null : serializer.serialize(topic, value);
    }

    /// Deserializes the value of a changelog record.
    V logged(byte[] bytes) {
        return deserializer.deserialize(topic, bytes);
    }

    /// The format of plain values, without timestamps or headers.
    static final class Plain<V> extends ElementFormat<V, V> {
        Plain(Serde<V> serde) {
            super(serde);
        }

        @Override
        byte[] write(V element, Headers headers) {
            return valueBytes(element, headers);
        }

        @Override
        V read(byte[] stored) {
            return value(stored);
        }

        @Override
        ValueLayout layout() {
            return ValueLayout.PLAIN;
        }
    }

    static final class Timestamped<V> extends ElementFormat<ValueAndTimestamp<V>, V> {
        Timestamped(Serde<V> serde) {
            super(serde);
        }

        @Override
        byte[] write(ValueAndTimestamp<V> element, Headers headers) {
            if (element == null) return null;
            byte[] value = valueBytes(element.value(), headers);
            return ValueLayout.TIMESTAMPED.stored(value, element.timestamp(), null);
        }

        @Override
        ValueAndTimestamp<V> read(byte[] stored) {
            return stored == null
                    ? null : ValueAndTimestamp.make(value(stored), Longs.at(stored, 0));
        }

        @Override
        ValueLayout layout() {
            return ValueLayout.TIMESTAMPED;
        }
    }

    static final class WithHeaders<V> extends ElementFormat<ValueTimestampHeaders<V>, V> {
        WithHeaders(Serde<V> serde) {
            super(serde);
        }

        @Override
        byte[] write(ValueTimestampHeaders<V> element, Headers headers) {
            if (element == null) return null;
            byte[] value = valueBytes(element.value(), element.headers());
            return ValueLayout.HEADERS.stored(value, element.timestamp(), element.headers());
        }

        @Override
        ValueTimestampHeaders<V> read(byte[] stored) {
            if (stored == null) return null;
            Headers headers = HeaderBytes.read(stored);
            return ValueTimestampHeaders.make(
                    value(stored, headers), ValueLayout.HEADERS.timestamp(stored, -1), headers);
        }

        @Override
        ValueLayout layout() {
            return ValueLayout.HEADERS;
        }
    }

    static final class Aggregated<V> extends ElementFormat<AggregationWithHeaders<V>, V> {
        Aggregated(Serde<V> serde) {
            super(serde);
        }

        @Override
        byte[] write(AggregationWithHeaders<V> element, Headers headers) {
            if (element == null) return null;
            byte[] value = valueBytes(element.aggregation(), element.headers());
            return ValueLayout.AGGREGATED.stored(value, -1, element.headers());
        }

        @Override
        AggregationWithHeaders<V> read(byte[] stored) {
            if (stored == null) return null;
            Headers headers = HeaderBytes.read(stored);
            return AggregationWithHeaders.make(value(stored, headers), headers);
        }

        @Override
        ValueLayout layout() {
            return ValueLayout.AGGREGATED;
        }
    }
}
