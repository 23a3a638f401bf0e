package org.apache.kafka.streams.processor.internals.assignment;

/// Only the name of Apache's class, which Quarkus registers for reflection whenever it builds a Streams application.
public final class HighAvailabilityTaskAssignor {
    private HighAvailabilityTaskAssignor() {}
}
