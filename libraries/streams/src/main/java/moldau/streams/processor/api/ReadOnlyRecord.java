package moldau.streams.processor.api;

import moldau.client.common.header.Headers;

/// A read-only view of a record.
public interface ReadOnlyRecord<K, V> {
    K key();

    V value();

    long timestamp();

    Headers headers();
}
