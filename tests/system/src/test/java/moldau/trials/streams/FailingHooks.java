package moldau.trials.streams;

import java.util.Map;
import java.util.Properties;
import moldau.client.TopicPartition;
import moldau.client.common.Cluster;
import moldau.client.consumer.ConsumerInterceptor;
import moldau.client.consumer.ConsumerRecords;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.producer.Partitioner;
import moldau.client.producer.ProducerInterceptor;
import moldau.client.producer.ProducerRecord;
import moldau.client.producer.RecordMetadata;
import moldau.trials.streams.FailingProgram.Call;
import moldau.trials.streams.FailingProgram.Configured;

/// The code of a [FailingProgram] that its producers and consumers call.
final class FailingHooks {
    private FailingHooks() {}

    static void addTo(Properties settings) {
        settings.put("producer.interceptor.classes", Sending.class.getName());
        settings.put("producer.partitioner.class", Partitioning.class.getName());
        settings.put("consumer.interceptor.classes", Receiving.class.getName());
    }

    public static final class Sending extends Configured implements ProducerInterceptor<byte[], byte[]> {
        @Override
        public ProducerRecord<byte[], byte[]> onSend(ProducerRecord<byte[], byte[]> record) {
            return program.at(Call.SEND_INTERCEPTOR, record);
        }

        @Override
        public void onAcknowledgement(RecordMetadata written, Exception why) {
            program.at(Call.ACKNOWLEDGEMENT_INTERCEPTOR, null);
        }

        @Override
        public void close() {}
    }

    public static final class Partitioning extends Configured implements Partitioner {
        @Override
        public int partition(String topic, Object key, byte[] keyBytes, Object value, byte[] valueBytes, Cluster all) {
            return program.at(Call.PRODUCER_PARTITIONER, 0);
        }

        @Override
        public void close() {}
    }

    public static final class Receiving extends Configured implements ConsumerInterceptor<byte[], byte[]> {
        @Override
        public ConsumerRecords<byte[], byte[]> onConsume(ConsumerRecords<byte[], byte[]> records) {
            return program.at(Call.CONSUME_INTERCEPTOR, records);
        }

        @Override
        public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
            program.at(Call.COMMIT_INTERCEPTOR, null);
        }

        @Override
        public void close() {}
    }
}
