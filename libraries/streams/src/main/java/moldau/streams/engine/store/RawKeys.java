package moldau.streams.engine.store;

import java.util.function.Predicate;
import moldau.client.common.utils.Bytes;
import moldau.streams.processor.StateStore;
import moldau.streams.state.KeyValueStore;

/// The keys of a key-value store as its topic has them, below its serdes and its cache.
public final class RawKeys {

    private RawKeys() {}

    public static boolean areKnownOf(StateStore store) {
        return store instanceof TypedKeyValues;
    }

    /// Deletes keys from a store whose cache holds nothing.
    ///
    /// @return how many
    @SuppressWarnings("unchecked")
    public static long deleteIf(StateStore store, Predicate<byte[]> isGone) {
        assert areKnownOf(store) : store.name();
        StateStore bottom = store;
        while (bottom instanceof Layer layer) bottom = layer.inner();
        var bytes = (KeyValueStore<Bytes, byte[]>) bottom;
        long count = 0;
        try (var all = bytes.all()) {
            while (all.hasNext()) {
                Bytes key = all.next().key;
                if (!isGone.test(key.get())) continue;
                bytes.delete(key);
                count++;
            }
        }
        return count;
    }
}
