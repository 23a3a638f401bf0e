package org.apache.kafka.streams.processor.internals;

/// Only the name of Apache's class, which Quarkus registers for reflection whenever it builds a Streams application.
public final class StreamsPartitionAssignor {
    private StreamsPartitionAssignor() {}
}
