package moldau.streams.kstream.internals;

import moldau.client.common.serialization.Serde;
import moldau.streams.kstream.KTable;

/// The base class of every `KTable`. Apache's Scala DSL casts to this class in `count()`, to keep the key serde.
///
/// @param <K> the type of the keys
/// @param <S> is unused, and only gives the class as many type parameters as Apache's has
/// @param <V> the type of the values
public abstract class KTableImpl<K, S, V> implements KTable<K, V> {
    protected KTableImpl() {}

    /// Null if the application's default applies.
    public abstract Serde<K> keySerde();

    /// Null if the application's default applies.
    public abstract Serde<V> valueSerde();
}
