package moldau.streams.engine.store;

import java.util.function.BiFunction;
import moldau.client.common.header.Headers;
import moldau.client.common.utils.Bytes;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.query.PositionBound;
import moldau.streams.query.Query;
import moldau.streams.query.QueryConfig;
import moldau.streams.query.QueryResult;

/// Initializes a store's serde layer, and deserializes entries for the cache's listener and for changelog readers.
///
/// @param <S> the store of bytes below
final class TypedLifecycle<S extends StateStore> implements Layer {
    private final Class<? super S> kind;
    private final S inner;
    private final Keys<?> keys;
    private final ElementFormat<?, ?> format;
    private final BiFunction<Bytes, Headers, Object> readKey;
    private S timed;
    private StoreContext context;

    /// A store that holds this lifecycle.
    interface Store extends Layer, ValueLayout.HasLayout {
        @Override
        TypedLifecycle<?> lifecycle();

        /// The answer to a query, or [StoreQueries#UNKNOWN].
        Object answer(Query<?> query, PositionedRead read);

        @Override
        default StateStore inner() {
            return lifecycle().inner;
        }

        @Override
        default ValueLayout layout() {
            return lifecycle().format.layout();
        }

        @Override
        default boolean listen(CacheListener<Object, Object> listener, boolean withOldValues) {
            return lifecycle().listen(listener, withOldValues);
        }

        @Override
        default <R> QueryResult<R> query(Query<R> query, PositionBound positionBound, QueryConfig config) {
            return new StoreQueries<R>(this, positionBound, config, lifecycle().context).answer(query);
        }
    }

    /// @param readKey reads a key as the cache and the changelog have it, with its window if it has one. The headers
    ///     are null for stores that keep none
    TypedLifecycle(Class<? super S> kind, S inner, Keys<?> keys, ElementFormat<?, ?> format,
            BiFunction<Bytes, Headers, Object> readKey) {
        this.kind = kind;
        this.inner = inner;
        this.timed = inner;
        this.keys = keys;
        this.format = format;
        this.readKey = readKey;
    }

    @Override
    public S inner() {
        return inner;
    }

    /// The inner store, behind a proxy that times its calls if the metrics ask for that.
    S timed() {
        return timed;
    }

    StoreContext context() {
        return context;
    }

    StoreCodec<?, ?> meaning() {
        return new StoreCodec<>(keys, format, key -> readKey.apply(key, null));
    }

    /// Returns the codec of a store that is never opened, whose serdes must therefore be resolved here.
    StoreCodec<?, ?> meaning(DefaultSerdes defaults, String changelog) {
        keys.chooseSerde(defaults, name(), changelog);
        format.chooseSerde(defaults, name(), changelog);
        return meaning();
    }

    @Override
    public void init(StateStoreContext context, StateStore root) {
        this.context = (StoreContext) context;
        keys.init(this.context, name());
        format.init(this.context, name());
        timed = this.context.timed(kind, inner);
        inner.init(context, root);
    }

    @Override
    public boolean listen(CacheListener<Object, Object> listener, boolean withOldValues) {
        if (!(inner instanceof CachingLifecycle.Store kept)) return false;
        return kept.lifecycle().listenToBytes((key, stored, old, timestamp, headers) ->
                listener.flushed(readKey.apply(key, format.headers(stored, headers)), format.value(stored),
                        format.value(old), timestamp, headers), withOldValues);
    }
}
