package moldau.streams.processor.api;

import moldau.client.common.header.Headers;

/// A record to look at.
public interface ReadOnlyRecord<K, V> {
    K key();

    V value();

    long timestamp();

    Headers headers();
}
