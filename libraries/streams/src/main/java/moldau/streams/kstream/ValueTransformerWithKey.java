package moldau.streams.kstream;

import moldau.streams.processor.ProcessorContext;

/// Makes new values for the rows of a table, with the help of stores. One for each task.
public interface ValueTransformerWithKey<K, V, VR> {
    /// Called once before the first value.
    void init(ProcessorContext context);

    /// @param readOnlyKey must not be changed
    VR transform(K readOnlyKey, V value);

    /// Called once after the last value; stores are closed by their task.
    void close();
}
