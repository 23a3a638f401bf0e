package moldau.client.consumer;

import java.util.Map;
import moldau.client.TopicPartition;
import moldau.client.common.Configurable;

/// Can inspect and change records before a poll returns them, and is notified of commits. Name it in
/// `interceptor.classes`. Its exceptions are logged and ignored.
public interface ConsumerInterceptor<K, V> extends Configurable, AutoCloseable {
    /// Is called with the records of each poll, and returns those that the program gets.
    ConsumerRecords<K, V> onConsume(ConsumerRecords<K, V> records);

    void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets);

    @Override
    void close();
}
