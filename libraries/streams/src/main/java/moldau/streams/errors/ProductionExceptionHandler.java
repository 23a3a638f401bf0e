package moldau.streams.errors;

import java.util.List;
import moldau.client.common.Configurable;
import moldau.client.producer.ProducerRecord;

/// Decides what happens when a result cannot be serialized or sent.
public interface ProductionExceptionHandler extends Configurable {
    /// Handles a record that could not be sent.
    default Response handleError(ErrorHandlerContext context,
            ProducerRecord<byte[], byte[]> record, Exception exception) {
        return handle(context, record, exception).newer();
    }

    /// The older form of [#handleError].
    @Deprecated
    default ProductionExceptionHandlerResponse handle(
            ErrorHandlerContext context, ProducerRecord<byte[], byte[]> record, Exception exception) {
        return handle(record, exception);
    }

    /// The oldest form of [#handleError].
    @Deprecated
    default ProductionExceptionHandlerResponse handle(ProducerRecord<byte[], byte[]> record, Exception exception) {
        throw new UnsupportedOperationException(getClass().getName()
                + " must implement handleError(ErrorHandlerContext, ProducerRecord, Exception).");
    }

    /// Handles a key or value that could not be serialized.
    @SuppressWarnings("rawtypes")
    default Response handleSerializationError(ErrorHandlerContext context, ProducerRecord record,
            Exception exception, SerializationExceptionOrigin origin) {
        return handleSerializationException(context, record, exception, origin).newer();
    }

    /// The older form of [#handleSerializationError].
    @Deprecated
    @SuppressWarnings("rawtypes")
    default ProductionExceptionHandlerResponse handleSerializationException(ErrorHandlerContext context,
            ProducerRecord record, Exception exception, SerializationExceptionOrigin origin) {
        return handleSerializationException(record, exception);
    }

    /// The oldest form of [#handleSerializationError].
    @Deprecated
    @SuppressWarnings("rawtypes")
    default ProductionExceptionHandlerResponse handleSerializationException(
            ProducerRecord record, Exception exception) {
        return ProductionExceptionHandlerResponse.FAIL;
    }

    enum SerializationExceptionOrigin {
        KEY, VALUE
    }

    /// The older form of [Response], without dead letters.
    @Deprecated
    enum ProductionExceptionHandlerResponse {
        CONTINUE(0, "CONTINUE"),
        FAIL(1, "FAIL"),
        RETRY(2, "RETRY");

        public final String name;
        public final int id;

        ProductionExceptionHandlerResponse(int id, String name) {
            this.id = id;
            this.name = name;
        }

        private Response newer() {
            return switch (this) {
                case CONTINUE -> Response.resume();
                case FAIL -> Response.fail();
                case RETRY -> Response.retry();
            };
        }
    }

    enum Result {
        /// Drops the record and continues.
        RESUME(0, "RESUME"),
        /// Stops the stream thread.
        FAIL(1, "FAIL"),
        /// Sends the record again. This is valid only for retriable errors.
        RETRY(2, "RETRY");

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

        public static Response retry() {
            return new Response(Result.RETRY, List.of());
        }

        public Result result() {
            return result;
        }

        public List<ProducerRecord<byte[], byte[]>> deadLetterQueueRecords() {
            return deadLetterQueueRecords;
        }
    }
}
