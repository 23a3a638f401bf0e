package moldau.streams.processor.internals;

import java.util.Map;
import moldau.client.admin.Admin;
import moldau.client.common.serialization.ByteArrayDeserializer;
import moldau.client.common.serialization.ByteArraySerializer;
import moldau.client.consumer.Consumer;
import moldau.client.consumer.KafkaConsumer;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.Producer;
import moldau.streams.KafkaClientSupplier;

/// Creates plain clients, without wrappers.
public class DefaultKafkaClientSupplier implements KafkaClientSupplier {
    @Override
    public Admin getAdmin(Map<String, Object> config) {
        return Admin.create(config);
    }

    @Override
    public Producer<byte[], byte[]> getProducer(Map<String, Object> config) {
        return new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
    }

    @Override
    public Consumer<byte[], byte[]> getConsumer(Map<String, Object> config) {
        return consumer(config);
    }

    @Override
    public Consumer<byte[], byte[]> getRestoreConsumer(Map<String, Object> config) {
        return consumer(config);
    }

    @Override
    public Consumer<byte[], byte[]> getGlobalConsumer(Map<String, Object> config) {
        return consumer(config);
    }

    private static Consumer<byte[], byte[]> consumer(Map<String, Object> config) {
        return new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }
}
