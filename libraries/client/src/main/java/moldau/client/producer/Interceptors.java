package moldau.client.producer;

import java.util.List;
import moldau.client.common.header.Headers;
import moldau.client.config.PluginCalls;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// All interceptors of one producer, one after the other. No exception of theirs keeps a record from being sent.
final class Interceptors<K, V> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Interceptors.class);

    private final List<ProducerInterceptor<K, V>> all;

    Interceptors(List<ProducerInterceptor<K, V>> all) {
        this.all = all;
    }

    ProducerRecord<K, V> sending(ProducerRecord<K, V> record) {
        ProducerRecord<K, V> now = record;
        for (ProducerInterceptor<K, V> each : all) {
            try {
                now = each.onSend(now);
            } catch (Exception e) {
                LOG.warn("{} failed in onSend() for a record of topic {}", each.getClass().getName(),
                        record.topic(), e);
            }
        }
        return now;
    }

    void told(RecordMetadata metadata, Exception why, Headers headers) {
        for (ProducerInterceptor<K, V> each : all) {
            try {
                each.onAcknowledgement(metadata, why, headers);
            } catch (Exception | AssertionError e) {
                LOG.warn("{} failed when it heard of {}", each.getClass().getName(), metadata, e);
            }
        }
    }

    @Override
    public void close() {
        all.forEach(PluginCalls::close);
    }
}
