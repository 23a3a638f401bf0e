package moldau.client.producer;

import moldau.client.common.Configurable;
import moldau.client.common.header.Headers;

/// Sees, and may change, each record before it is sent, and hears what became of it. Set as
/// `interceptor.classes`. What it throws is logged and goes no further.
public interface ProducerInterceptor<K, V> extends Configurable, AutoCloseable {
    /// @return the record to send
    ProducerRecord<K, V> onSend(ProducerRecord<K, V> record);

    /// On the producer's own thread, before the record's callback.
    default void onAcknowledgement(RecordMetadata metadata, Exception exception) {
    }

    default void onAcknowledgement(RecordMetadata metadata, Exception exception, Headers headers) {
        onAcknowledgement(metadata, exception);
    }

    @Override
    void close();
}
