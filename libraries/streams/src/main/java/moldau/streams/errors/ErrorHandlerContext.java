package moldau.streams.errors;

import moldau.client.common.header.Headers;
import moldau.streams.processor.TaskId;

/// Where something went wrong, for handlers.
public interface ErrorHandlerContext {
    /// The input topic; null if a punctuator was at work.
    String topic();

    /// The input partition; -1 if a punctuator was at work.
    int partition();

    /// The input offset; -1 if a punctuator was at work.
    long offset();

    Headers headers();

    /// The node at work.
    String processorNodeId();

    TaskId taskId();

    long timestamp();

    /// The input key's bytes; null if they are gone.
    byte[] sourceRawKey();

    /// The input value's bytes; null if they are gone.
    byte[] sourceRawValue();
}
