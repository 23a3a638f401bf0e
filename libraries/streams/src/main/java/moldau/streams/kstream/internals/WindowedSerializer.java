package moldau.streams.kstream.internals;

import moldau.client.common.header.Headers;
import moldau.client.common.serialization.Serializer;
import moldau.streams.kstream.Windowed;

/// A serializer of windowed keys that can also serialize the key alone, so that all windows of a key go to the same
/// partition.
public interface WindowedSerializer<T> extends Serializer<Windowed<T>> {
    /// Serializes the key without its window.
    byte[] serializeBaseKey(String topic, Windowed<T> data);

    default byte[] serializeBaseKey(String topic, Headers headers, Windowed<T> data) {
        return serializeBaseKey(topic, data);
    }
}
