package moldau.streams.processor;

/// Chooses the topic a record is written to. The topic must exist.
public interface TopicNameExtractor<K, V> {
    String extract(K key, V value, RecordContext recordContext);
}
