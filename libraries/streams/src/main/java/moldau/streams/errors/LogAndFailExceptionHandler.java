package moldau.streams.errors;

import java.util.Map;
import moldau.client.consumer.ConsumerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs the error and stops.
public class LogAndFailExceptionHandler implements DeserializationExceptionHandler {
    private static final Logger LOG = LoggerFactory.getLogger(LogAndFailExceptionHandler.class);

    private final DeadLetters deadLetters = new DeadLetters();

    @Override
    public Response handleError(ErrorHandlerContext context,
            ConsumerRecord<byte[], byte[]> record, Exception exception) {
        LOG.error("A record cannot be read:"
                        + " node {}, task {}, source {}-{}, offset {}",
                context.processorNodeId(), context.taskId(), context.topic(),
                context.partition(), context.offset(), exception);
        return Response.fail(deadLetters.of(
                context, record.key(), record.value(), exception));
    }

    @Override
    public void configure(Map<String, ?> configs) {
        deadLetters.configure(configs);
    }
}
