package moldau.streams.engine.task;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.producer.ProducerRecord;
import moldau.streams.StreamsConfig;
import moldau.streams.engine.config.StreamsSettings;
import moldau.streams.engine.store.CorruptStoreException;
import moldau.streams.errors.DeserializationExceptionHandler;
import moldau.streams.errors.LogAndContinueExceptionHandler;
import moldau.streams.errors.LogAndFailProcessingExceptionHandler;
import moldau.streams.errors.ProcessingExceptionHandler;
import moldau.streams.errors.ProductionExceptionHandler;
import moldau.streams.errors.StreamsException;
import moldau.streams.processor.api.Record;

/// Calls a task's exception handlers, applies their decisions, and sends their dead-letter records.
final class ExceptionHandlers {
    private static final String NO_ANSWER = "The exception handler returned null instead of a response.";

    private final StreamTask task;
    private final DeserializationExceptionHandler deserialization;
    private final ProcessingExceptionHandler processing;
    private final ProductionExceptionHandler production;

    ExceptionHandlers(StreamTask task, StreamsConfig config) {
        this.task = task;
        deserialization = config.deserializationExceptionHandler();
        boolean isAsked = !task.isGlobal()
                || config.getBoolean(StreamsSettings.PROCESSING_EXCEPTION_HANDLER_GLOBAL_ENABLED.key());
        processing = isAsked ? config.processingExceptionHandler() : new LogAndFailProcessingExceptionHandler();
        production = config.productionExceptionHandler();
    }

    static String type(Object value) {
        return value == null ? "null" : value.getClass().getName();
    }

    private FailureSite place(String node) {
        return new FailureSite(task.now.origin(), node, task.id(), null);
    }

    /// Handles a deserialization failure. Returns normally if the record is skipped, and throws otherwise.
    void reading(
            String source, ConsumerRecord<byte[], byte[]> raw, Exception thrown) {
        RecordOrigin origin = new RecordOrigin(raw.topic(), raw.partition(), raw.offset(), raw.timestamp(),
                raw.headers(), raw.key(), raw.value());
        DeserializationExceptionHandler.Response response;
        try {
            FailureSite place = new FailureSite(origin, source, task.id(), new WorkContext(source, task, Set.of()));
            response = Objects.requireNonNull(deserialization.handleError(place, raw, thrown),
                    NO_ANSWER);
        } catch (Exception fatal) {
            throw new Failed("The deserialization exception handler failed for " + at(origin),
                    fatal);
        }
        send(response.deadLetterQueueRecords());
        if (response.result() == DeserializationExceptionHandler.Result.FAIL) {
            throw new Failed("The record at " + at(origin) + " cannot be read. To skip such records, set "
                    + StreamsConfig.DESERIALIZATION_EXCEPTION_HANDLER_CLASS_CONFIG + " to "
                    + LogAndContinueExceptionHandler.class.getName() + ".", thrown);
        }
        task.meters.dropped();
    }

    /// Handles a processor's exception. Returns normally if the record is skipped, and throws otherwise.
    ///
    /// @param record null if it was a punctuator
    void processing(String node, Record<?, ?> record, Exception thrown) {
        // The record is not at fault, so no handler may drop it: it is processed again when the store is restored.
        if (task.corruption() != null) throw new Failed(task.corruption().getMessage(), thrown);
        if (thrown instanceof CorruptStoreException global && global.isRebuildable()) {
            throw new Failed(global.getMessage(), thrown);
        }
        // A cache flush has lost another record's update, so skipping this record would not repair the state.
        if (thrown == task.failure()) throw task.failure();
        FailureSite place = place(node);
        ProcessingExceptionHandler.Response response;
        try {
            response = Objects.requireNonNull(processing.handleError(place, record, thrown),
                    NO_ANSWER);
        } catch (Exception fatal) {
            throw new Failed("The processing exception handler failed for " + at(place.origin()),
                    fatal);
        }
        send(response.deadLetterQueueRecords());
        if (response.result() == ProcessingExceptionHandler.Result.FAIL) {
            throw new Failed("Processor " + node + " of task " + task.id() + " failed on the record at "
                    + at(place.origin()) + typeHint(record, thrown), thrown);
        }
        task.meters.dropped();
    }

    private static String typeHint(Record<?, ?> record, Exception thrown) {
        if (record == null || !(thrown instanceof ClassCastException)) return "";
        return ", with a ClassCastException. Do its input types match what the Serdes above it read? It was given a key"
                + " of type " + type(record.key()) + " and a value of type " + type(record.value()) + ".";
    }

    /// Handles a serialization failure. Returns normally if the record is skipped, and throws otherwise.
    void writing(String sink, ProducerRecord<?, ?> record, Exception thrown,
            ProductionExceptionHandler.SerializationExceptionOrigin origin) {
        FailureSite place = place(sink);
        ProductionExceptionHandler.Response response;
        try {
            response = Objects.requireNonNull(
                    production.handleSerializationError(place, record, thrown, origin),
                    NO_ANSWER);
        } catch (Exception fatal) {
            throw new Failed("The production exception handler failed for a record to topic "
                    + record.topic(), fatal);
        }
        send(response.deadLetterQueueRecords());
        if (response.result() != ProductionExceptionHandler.Result.RESUME) {
            // As in Kafka Streams, the processing exception handler of the processor above may still skip the record.
            throw new StreamsException("Sink " + sink + " cannot serialize a record for topic " + record.topic()
                    + ", with timestamp " + record.timestamp(), thrown);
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
