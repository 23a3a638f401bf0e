package org.apache.kafka.streams.processor.internals;

import org.apache.kafka.common.header.Headers;

/// Datadog's agent traces Streams only if it finds this class with these methods. Moldau makes no instance of it.
public abstract class ProcessorRecordContext {

    public abstract String topic();

    public abstract int partition();

    public abstract long offset();

    public abstract long timestamp();

    public abstract Headers headers();
}
