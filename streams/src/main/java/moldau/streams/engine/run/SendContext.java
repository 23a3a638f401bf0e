package moldau.streams.engine.run;

import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.streams.errors.ErrorHandlerContext;
import moldau.streams.processor.TaskId;

/// What is known of a record that could not be sent: by then its input is gone.
record SendContext(TaskId taskId) implements ErrorHandlerContext {
    @Override
    public String topic() {
        return null;
    }

    @Override
    public int partition() {
        return -1;
    }

    @Override
    public long offset() {
        return -1;
    }

    @Override
    public Headers headers() {
        return new RecordHeaders();
    }

    @Override
    public String processorNodeId() {
        return null;
    }

    @Override
    public long timestamp() {
        return -1;
    }

    @Override
    public byte[] sourceRawKey() {
        return null;
    }

    @Override
    public byte[] sourceRawValue() {
        return null;
    }
}
