package moldau.streams.engine.task;

import java.util.Optional;
import java.util.Set;
import moldau.client.common.errors.TimeoutException;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.client.common.serialization.Serializer;
import moldau.client.producer.ProducerRecord;
import moldau.streams.engine.metrics.TaskMeters;
import moldau.streams.engine.topology.TopologyNode;
import moldau.streams.errors.ProductionExceptionHandler.SerializationExceptionOrigin;
import moldau.streams.errors.StreamsException;
import moldau.streams.processor.StreamPartitioner;
import moldau.streams.processor.TopicNameExtractor;
import moldau.streams.processor.api.Record;

/// The runtime node of a sink. It serializes records, and chooses their topic and partitions.
///
/// It never closes its serializers. They belong to the application, and other tasks use the same objects.
final class SinkStep extends TaskStep {
    private final StreamTask task;
    private final TopicNameExtractor<Object, Object> topics;
    private final String fixedTopic;
    private final TaskMeters.TopicMeters fixedMeters;
    private final TaskMeters.NodeMeters nodeMeters;
    private final Serializer<Object> keySerializer;
    private final Serializer<Object> valueSerializer;
    private final StreamPartitioner<Object, Object> partitioner;

    /// @param fixedTopic the topic's full name; null if an extractor chooses it for each record
    @SuppressWarnings("unchecked")
    SinkStep(StreamTask task, TopologyNode.Sink node, String fixedTopic) {
        super(node.name());
        this.task = task;
        this.topics = (TopicNameExtractor<Object, Object>) node.topics();
        this.fixedTopic = fixedTopic;
        this.fixedMeters = fixedTopic == null ? null : task.meters.produced(name, fixedTopic);
        this.nodeMeters = task.meters.node(name, false);
        NodeSerdes serdes = new NodeSerdes(task, node.name());
        this.keySerializer = serdes.serializer(node.writing().keySerializer(), true);
        this.valueSerializer = serdes.serializer(node.writing().valueSerializer(), false);
        this.partitioner = (StreamPartitioner<Object, Object>) node.writing().partitioner();
    }

    @Override
    void process(Record<Object, Object> record) {
        CurrentRecord now = task.now;
        String topic = fixedTopic != null
                ? fixedTopic : topics.extract(record.key(), record.value(), now.origin());
        byte[] key;
        byte[] value;
        try {
            key = keySerializer.serialize(topic, record.headers(), record.key());
        } catch (Exception thrown) {
            refused(topic, record, thrown, SerializationExceptionOrigin.KEY);
            return;
        }
        try {
            value = valueSerializer.serialize(topic, record.headers(), record.value());
        } catch (Exception thrown) {
            refused(topic, record, thrown, SerializationExceptionOrigin.VALUE);
            return;
        }
        // Copy the headers, because other processors may modify them before the record is sent.
        Headers headers = record.headers().toArray().length == 0
                ? null : new RecordHeaders(record.headers());
        if (partitioner != null) {
            Optional<Set<Integer>> chosen = partitioner.partitions(topic, record.key(),
                    record.value(), record.headers(), partitionCount(topic));
            if (chosen.isPresent()) {
                if (chosen.get().isEmpty()) task.meters.dropped();
                for (int partition : chosen.get()) {
                    send(topic, partition, key, value, record.timestamp(), headers);
                }
                return;
            }
        }
        send(topic, -1, key, value, record.timestamp(), headers);
    }

    private int partitionCount(String topic) {
        try {
            return task.output.partitions(topic);
        } catch (StreamsException failed) {
            // A metadata timeout is not the record's fault, so no exception handler may skip the record.
            if (failed.getCause() instanceof TimeoutException silent) throw new Failed(failed.getMessage(), silent);
            throw failed;
        }
    }

    private void send(String topic, int partition, byte[] key, byte[] value, long timestampMs, Headers headers) {
        task.output.sendResult(topic, partition, key, value, timestampMs, headers, name, task.now);
        (fixedMeters != null ? fixedMeters : task.meters.produced(name, topic)).passed(key, value, headers);
        nodeMeters.reached(task.now.wallClockMs - timestampMs);
    }

    private void refused(String topic, Record<Object, Object> record, Exception thrown,
            SerializationExceptionOrigin origin) {
        if (thrown instanceof ClassCastException) {
            boolean isKey = origin == SerializationExceptionOrigin.KEY;
            throw new StreamsException("The " + (isKey ? keySerializer : valueSerializer).getClass().getName()
                    + " of sink " + name + " cannot write the " + (isKey ? "key" : "value")
                    + " of type " + ExceptionHandlers.type(isKey ? record.key() : record.value())
                    + " to topic " + topic + ". Change the default serdes in the settings, or give"
                    + " the sink serializers that fit.", thrown);
        }
        task.failures.writing(name, new ProducerRecord<>(topic, null, record.timestamp(),
                record.key(), record.value(), record.headers()), thrown, origin);
    }
}
