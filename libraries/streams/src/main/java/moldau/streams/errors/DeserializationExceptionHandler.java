package moldau.streams.errors;

import java.util.List;
import moldau.client.common.Configurable;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.producer.ProducerRecord;
import moldau.streams.errors.internals.WithProcessorContext;

/// Decides what happens when a key or a value cannot be deserialized.
public interface DeserializationExceptionHandler extends Configurable {
    /// Handles a record that cannot be deserialized.
    ///
    /// @param record the record's raw bytes
    /// @param exception what the deserializer threw
    default Response handleError(ErrorHandlerContext context,
            ConsumerRecord<byte[], byte[]> record, Exception exception) {
        return handle(context, record, exception).newer();
    }

    /// The older form of [#handleError].
    @Deprecated
    default DeserializationHandlerResponse handle(
            ErrorHandlerContext context, ConsumerRecord<byte[], byte[]> record, Exception exception) {
        return handle(context instanceof WithProcessorContext site ? site.processorContext() : null, record, exception);
    }

    /// The oldest form of [#handleError].
    @Deprecated
    default DeserializationHandlerResponse handle(moldau.streams.processor.ProcessorContext context,
            ConsumerRecord<byte[], byte[]> record, Exception exception) {
        throw new UnsupportedOperationException(getClass().getName()
                + " must implement handleError(ErrorHandlerContext, ConsumerRecord, Exception).");
    }

    /// The older form of [Response], without dead letters.
    @Deprecated
    enum DeserializationHandlerResponse {
        CONTINUE(0, "CONTINUE"),
        FAIL(1, "FAIL");

        public final String name;
        public final int id;

        DeserializationHandlerResponse(int id, String name) {
            this.id = id;
            this.name = name;
        }

        private Response newer() {
            return switch (this) {
                case CONTINUE -> Response.resume();
                case FAIL -> Response.fail();
            };
        }
    }

    enum Result {
        /// Drops the record and continues.
        RESUME(0, "RESUME"),
        /// Stops the stream thread.
        FAIL(1, "FAIL");

        public final String name;
        public final int id;

        Result(int id, String name) {
            this.id = id;
            this.name = name;
        }
    }

    /// The handler's decision, with any records for a dead-letter topic.
    class Response {
        private final Result result;
        private final List<ProducerRecord<byte[], byte[]>> deadLetterQueueRecords;

        private Response(Result result, List<ProducerRecord<byte[], byte[]>> records) {
            this.result = result;
            this.deadLetterQueueRecords = records == null ? List.of() : List.copyOf(records);
        }

        public static Response fail(List<ProducerRecord<byte[], byte[]>> deadLetterQueueRecords) {
            return new Response(Result.FAIL, deadLetterQueueRecords);
        }

        public static Response fail() {
            return fail(List.of());
        }

        public static Response resume(List<ProducerRecord<byte[], byte[]>> deadLetterQueueRecords) {
            return new Response(Result.RESUME, deadLetterQueueRecords);
        }

        public static Response resume() {
            return resume(List.of());
        }

        public Result result() {
            return result;
        }

        public List<ProducerRecord<byte[], byte[]>> deadLetterQueueRecords() {
            return deadLetterQueueRecords;
        }
    }
}
