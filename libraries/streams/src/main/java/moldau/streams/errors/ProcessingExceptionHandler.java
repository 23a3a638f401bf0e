package moldau.streams.errors;

import java.util.List;
import moldau.client.common.Configurable;
import moldau.client.producer.ProducerRecord;
import moldau.streams.processor.api.Record;

/// Decides what happens when a processor or a punctuator throws.
public interface ProcessingExceptionHandler extends Configurable {
    /// Handles an exception.
    ///
    /// @param record the processor's input, or null if a punctuator threw
    default Response handleError(
            ErrorHandlerContext context, Record<?, ?> record, Exception exception) {
        return handle(context, record, exception).newer();
    }

    /// The older form of [#handleError].
    @Deprecated
    default ProcessingHandlerResponse handle(ErrorHandlerContext context, Record<?, ?> record, Exception exception) {
        throw new UnsupportedOperationException(getClass().getName()
                + " must implement handleError(ErrorHandlerContext, Record, Exception).");
    }

    /// The older form of [Response], without dead letters.
    @Deprecated
    enum ProcessingHandlerResponse {
        CONTINUE(1, "CONTINUE"),
        FAIL(2, "FAIL");

        public final String name;
        public final int id;

        ProcessingHandlerResponse(int id, String name) {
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
        /// Drops the record and continues. Its effects before the error remain.
        RESUME(1, "RESUME"),
        /// Stops the stream thread.
        FAIL(2, "FAIL");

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
