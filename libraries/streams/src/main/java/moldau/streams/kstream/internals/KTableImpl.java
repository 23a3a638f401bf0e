package moldau.streams.kstream.internals;

import moldau.client.common.serialization.Serde;
import moldau.streams.kstream.KTable;

/// The class of every table. Apache's Scala DSL casts to this name in `count()`, to keep the serde of the keys.
///
/// @param <S> is unused, and only gives the class as many type parameters as Apache's has
public abstract class KTableImpl<K, S, V> implements KTable<K, V> {
    protected KTableImpl() {}

    /// Null if the application's default applies.
    public abstract Serde<K> keySerde();

    /// Null if the application's default applies.
    public abstract Serde<V> valueSerde();
}
