package moldau.streams.errors;

import java.util.List;
import moldau.client.common.Configurable;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.producer.ProducerRecord;
import moldau.streams.errors.internals.WithProcessorContext;

/// Asked when bytes cannot be made a key or a value.
public interface DeserializationExceptionHandler extends Configurable {
    /// @param record as it was read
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
        /// Drop the record and go on.
        RESUME(0, "RESUME"),
        /// Stop.
        FAIL(1, "FAIL");

        public final String name;
        public final int id;

        Result(int id, String name) {
            this.id = id;
            this.name = name;
        }
    }

    /// What to do, and records to write to a dead-letter topic.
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
