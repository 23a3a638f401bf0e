package moldau.streams.errors;

import java.util.Map;
import moldau.streams.processor.api.Record;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs the error and drops the record.
public class LogAndContinueProcessingExceptionHandler implements ProcessingExceptionHandler {
    private static final Logger LOG =
            LoggerFactory.getLogger(LogAndContinueProcessingExceptionHandler.class);

    private final DeadLetters deadLetters = new DeadLetters();

    @Override
    public Response handleError(ErrorHandlerContext context,
            Record<?, ?> record, Exception exception) {
        LOG.warn("A processor failed:"
                        + " node {}, task {}, source {}-{}, offset {}",
                context.processorNodeId(), context.taskId(), context.topic(),
                context.partition(), context.offset(), exception);
        return Response.resume(deadLetters.of(context, exception));
    }

    @Override
    public void configure(Map<String, ?> configs) {
        deadLetters.configure(configs);
    }
}
