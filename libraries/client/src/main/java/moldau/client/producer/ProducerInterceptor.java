package moldau.client.producer;

import moldau.client.common.Configurable;
import moldau.client.common.header.Headers;

/// Can inspect and change each record before it is sent, and is notified of its result. Name it in
/// `interceptor.classes`. Its exceptions are logged and ignored.
public interface ProducerInterceptor<K, V> extends Configurable, AutoCloseable {
    /// Is called for each send, and returns the record to send.
    ProducerRecord<K, V> onSend(ProducerRecord<K, V> record);

    /// Is called on the producer's own thread, before the record's callback.
    default void onAcknowledgement(RecordMetadata metadata, Exception exception) {
    }

    default void onAcknowledgement(RecordMetadata metadata, Exception exception, Headers headers) {
        onAcknowledgement(metadata, exception);
    }

    @Override
    void close();
}
