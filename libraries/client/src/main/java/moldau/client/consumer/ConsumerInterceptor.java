package moldau.client.consumer;

import java.util.Map;
import moldau.client.TopicPartition;
import moldau.client.common.Configurable;

/// Sees, and may change, records before a poll returns them, and hears of commits. Set as
/// `interceptor.classes`. What it throws is logged and goes no further.
public interface ConsumerInterceptor<K, V> extends Configurable, AutoCloseable {
    /// @return the records that the program gets
    ConsumerRecords<K, V> onConsume(ConsumerRecords<K, V> records);

    void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets);

    @Override
    void close();
}
