package moldau.streams.kstream;

import moldau.streams.processor.ProcessorContext;

/// Makes a result of each record, with the help of stores. No operation takes one any more: programs have them
/// still, inside of processors for [KStream#process].
@Deprecated
public interface Transformer<K, V, R> {
    void init(ProcessorContext context);

    R transform(K key, V value);

    void close();
}
