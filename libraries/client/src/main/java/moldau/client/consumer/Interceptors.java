package moldau.client.consumer;

import java.util.List;
import java.util.Map;
import moldau.client.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Calls a consumer's interceptors in order. An interceptor's exception is logged, and does not withhold any record.
final class Interceptors<K, V> {
    private static final Logger LOG = LoggerFactory.getLogger(Interceptors.class);

    private final List<ConsumerInterceptor<K, V>> all;

    Interceptors(List<ConsumerInterceptor<K, V>> all) {
        this.all = all;
    }

    ConsumerRecords<K, V> consumed(ConsumerRecords<K, V> records) {
        ConsumerRecords<K, V> now = records;
        for (ConsumerInterceptor<K, V> each : all) {
            try {
                now = each.onConsume(now);
            } catch (Exception e) {
                LOG.warn("{} failed in onConsume()", each.getClass().getName(), e);
            }
        }
        return now;
    }

    void committed(Map<TopicPartition, OffsetAndMetadata> offsets) {
        for (ConsumerInterceptor<K, V> each : all) {
            try {
                each.onCommit(offsets);
            } catch (Exception e) {
                LOG.warn("{} failed in onCommit()", each.getClass().getName(), e);
            }
        }
    }
}
