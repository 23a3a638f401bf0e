package moldau.streams.engine.task;

import java.util.List;
import java.util.Objects;
import moldau.client.common.header.Headers;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.producer.ProducerRecord;
import moldau.streams.StreamsConfig;
import moldau.streams.errors.DeserializationExceptionHandler;
import moldau.streams.errors.ErrorHandlerContext;
import moldau.streams.errors.ProcessingExceptionHandler;
import moldau.streams.errors.ProductionExceptionHandler;
import moldau.streams.processor.TaskId;
import moldau.streams.processor.api.Record;

/// Asks the handlers what to do, does it, and sends what they want on a dead-letter topic.
final class Failures {
    private final StreamTask task;
    private final DeserializationExceptionHandler deserialization;
    private final ProcessingExceptionHandler processing;
    private final ProductionExceptionHandler production;

    Failures(StreamTask task, StreamsConfig config) {
        this.task = task;
        deserialization = config.deserializationExceptionHandler();
        processing = config.processingExceptionHandler();
        production = config.productionExceptionHandler();
    }

    static String type(Object value) {
        return value == null ? "unknown because it is null" : value.getClass().getName();
    }

    /// Where it happened, for handlers.
    private record Place(RecordOrigin origin, String processorNodeId, TaskId taskId)
            implements ErrorHandlerContext {
        @Override
        public String topic() {
            return origin.topic();
        }

        @Override
        public int partition() {
            return origin.partition();
        }

        @Override
        public long offset() {
            return origin.offset();
        }

        @Override
        public Headers headers() {
            return origin.headers();
        }

        @Override
        public long timestamp() {
            return origin.timestamp();
        }

        @Override
        public byte[] sourceRawKey() {
            return origin.sourceRawKey();
        }

        @Override
        public byte[] sourceRawValue() {
            return origin.sourceRawValue();
        }
    }

    private Place place(String node) {
        return new Place(task.now.origin(), node, task.id());
    }

    /// A record could not be read. Returns if it is to be dropped.
    void reading(
            String source, ConsumerRecord<byte[], byte[]> raw, RuntimeException thrown) {
        RecordOrigin origin = new RecordOrigin(raw.topic(), raw.partition(), raw.offset(), raw.timestamp(),
                raw.headers(), raw.key(), raw.value());
        DeserializationExceptionHandler.Response response;
        try {
            Place place = new Place(origin, source, task.id());
            response = Objects.requireNonNull(deserialization.handleError(place, raw, thrown),
                    "Invalid DeserializationExceptionHandler response.");
        } catch (RuntimeException fatal) {
            throw new Failed("The deserialization exception handler failed for " + at(origin),
                    fatal);
        }
        send(response.deadLetterQueueRecords());
        if (response.result() == DeserializationExceptionHandler.Result.FAIL) {
            throw new Failed("Deserialization exception handler is set to fail upon a"
                    + " deserialization error, at " + at(origin) + ". If you would rather have the"
                    + " streaming pipeline continue after a deserialization error, please set the"
                    + " deserialization.exception.handler appropriately.", thrown);
        }
        task.meters.dropped();
    }

    /// A processor threw. Returns if the record is to be dropped.
    ///
    /// @param record null if it was a punctuator
    void processing(String node, Record<?, ?> record, RuntimeException thrown) {
        Place place = place(node);
        ProcessingExceptionHandler.Response response;
        try {
            response = Objects.requireNonNull(processing.handleError(place, record, thrown),
                    "Invalid ProcessingExceptionHandler response.");
        } catch (RuntimeException fatal) {
            throw new Failed("The processing exception handler failed for " + at(place.origin),
                    fatal);
        }
        send(response.deadLetterQueueRecords());
        if (response.result() == ProcessingExceptionHandler.Result.FAIL) {
            throw new Failed("Exception caught in process. taskId=" + task.id() + ", processor="
                    + node + ", " + at(place.origin), thrown);
        }
        task.meters.dropped();
    }

    /// A result could not be made bytes. Returns if it is to be dropped.
    void writing(String sink, ProducerRecord<?, ?> record, RuntimeException thrown,
            ProductionExceptionHandler.SerializationExceptionOrigin origin) {
        Place place = place(sink);
        ProductionExceptionHandler.Response response;
        try {
            response = Objects.requireNonNull(
                    production.handleSerializationError(place, record, thrown, origin),
                    "Invalid ProductionExceptionHandler response.");
        } catch (RuntimeException fatal) {
            throw new Failed("The production exception handler failed for a record to topic "
                    + record.topic(), fatal);
        }
        send(response.deadLetterQueueRecords());
        if (response.result() != ProductionExceptionHandler.Result.RESUME) {
            throw new Failed("Unable to serialize record. ProducerRecord(topic=[" + record.topic()
                    + "], partition=[" + record.partition() + "], timestamp=[" + record.timestamp()
                    + "])", thrown);
        }
        task.meters.dropped();
    }

    private static String at(RecordOrigin origin) {
        return "topic=" + origin.topic() + ", partition=" + origin.partition() + ", offset="
                + origin.offset();
    }

    private void send(List<ProducerRecord<byte[], byte[]>> letters) {
        for (ProducerRecord<byte[], byte[]> letter : letters) {
            task.output.send(letter.topic(), letter.partition() == null ? -1 : letter.partition(),
                    letter.key(), letter.value(),
                    letter.timestamp() == null ? task.now.wallClockMs : letter.timestamp(),
                    letter.headers());
        }
    }
}
