package moldau.streams.errors;

import java.util.Map;
import moldau.client.common.errors.RetriableException;
import moldau.client.producer.ProducerRecord;
import moldau.streams.errors.ProductionExceptionHandler.SerializationExceptionOrigin;

/// Retries after a retriable error, and fails after any other.
@SuppressWarnings("rawtypes")
public class DefaultProductionExceptionHandler implements ProductionExceptionHandler {
    private final DeadLetters deadLetters = new DeadLetters();

    @Override
    public Response handleError(ErrorHandlerContext context,
            ProducerRecord<byte[], byte[]> record, Exception exception) {
        return exception instanceof RetriableException
                ? Response.retry() : Response.fail(deadLetters.of(context, exception));
    }

    @Override
    public Response handleSerializationError(ErrorHandlerContext context, ProducerRecord record,
            Exception exception, SerializationExceptionOrigin origin) {
        return Response.fail(deadLetters.of(context, exception));
    }

    @Override
    public void configure(Map<String, ?> configs) {
        deadLetters.configure(configs);
    }
}
