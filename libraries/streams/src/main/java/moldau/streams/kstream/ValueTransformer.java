package moldau.streams.kstream;

import moldau.streams.processor.ProcessorContext;

/// Makes a new value of each value, with the help of stores. No operation takes one any more: programs have them
/// still, inside of processors for [KStream#processValues].
@Deprecated
public interface ValueTransformer<V, VR> {
    void init(ProcessorContext context);

    VR transform(V value);

    void close();
}
