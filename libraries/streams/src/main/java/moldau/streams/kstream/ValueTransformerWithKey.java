package moldau.streams.kstream;

import moldau.streams.processor.ProcessorContext;

/// Transforms the values of a table, with access to stores. Each task has its own instance.
public interface ValueTransformerWithKey<K, V, VR> {
    /// Is called once, before the first value.
    void init(ProcessorContext context);

    /// Returns the new value. Do not change `readOnlyKey`.
    VR transform(K readOnlyKey, V value);

    /// Is called once, after the last value. Do not close stores here, because their task does that.
    void close();
}
