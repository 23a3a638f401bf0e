package moldau.streams.kstream;

import moldau.streams.processor.ProcessorContext;

/// Transforms each record, with access to stores. No operation accepts it, but programs still use it inside processors
/// for [KStream#process].
@Deprecated
public interface Transformer<K, V, R> {
    void init(ProcessorContext context);

    R transform(K key, V value);

    void close();
}
