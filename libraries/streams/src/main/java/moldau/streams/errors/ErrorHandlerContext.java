package moldau.streams.errors;

import moldau.client.common.header.Headers;
import moldau.streams.processor.TaskId;

/// Tells an exception handler where the error occurred.
public interface ErrorHandlerContext {
    /// Returns the input topic, or null if the error came from a punctuator.
    String topic();

    /// Returns the input partition, or -1 if the error came from a punctuator.
    int partition();

    /// Returns the input offset, or -1 if the error came from a punctuator.
    long offset();

    Headers headers();

    /// Returns the name of the node in which the error occurred.
    String processorNodeId();

    TaskId taskId();

    long timestamp();

    /// Returns the bytes of the input record's key, or null if they are no longer available.
    byte[] sourceRawKey();

    /// Returns the bytes of the input record's value, or null if they are no longer available.
    byte[] sourceRawValue();
}
