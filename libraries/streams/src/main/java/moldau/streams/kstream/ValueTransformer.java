package moldau.streams.kstream;

import moldau.streams.processor.ProcessorContext;

/// Transforms each value, with access to stores. No operation accepts it, but programs still use it inside processors
/// for [KStream#processValues].
@Deprecated
public interface ValueTransformer<V, VR> {
    void init(ProcessorContext context);

    VR transform(V value);

    void close();
}
