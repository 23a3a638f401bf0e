package moldau.streams.engine.store;

import java.util.Iterator;
import java.util.Map;
import moldau.client.common.utils.Bytes;

/// Values by key. One thread writes, others may read.
interface Indexed<V> {
    V get(Bytes key);

    /// @return the value before, or null
    V put(Bytes key, V value);

    /// @return the value before, or null
    V remove(Bytes key);

    /// Entries between both keys.
    ///
    /// @param from included; null is no bound
    /// @param to null is no bound
    Iterator<Map.Entry<Bytes, V>> range(Bytes from, Bytes to, boolean toIncluded, boolean backwards);
}
