package moldau.streams.engine.task;

import moldau.client.common.header.Headers;
import moldau.streams.errors.ErrorHandlerContext;
import moldau.streams.errors.internals.WithProcessorContext;
import moldau.streams.processor.ProcessorContext;
import moldau.streams.processor.TaskId;

/// The context that is passed to exception handlers.
///
/// @param processorContext only for the oldest signature of the deserialization exception handler; otherwise null
public record FailureSite(RecordOrigin origin, String processorNodeId, TaskId taskId,
        ProcessorContext processorContext) implements ErrorHandlerContext, WithProcessorContext {
    @Override
    public String topic() {
        return origin.topic();
    }

    @Override
    public int partition() {
        return origin.partition();
    }

    @Override
    public long offset() {
        return origin.offset();
    }

    @Override
    public Headers headers() {
        return origin.headers();
    }

    @Override
    public long timestamp() {
        return origin.timestamp();
    }

    @Override
    public byte[] sourceRawKey() {
        return origin.sourceRawKey();
    }

    @Override
    public byte[] sourceRawValue() {
        return origin.sourceRawValue();
    }
}
