package org.apache.kafka.common.utils;

/// The name that the class had up to Kafka 4.3, which the Connect jars of Debezium 3.7 use.
public final class ThreadUtils extends org.apache.kafka.common.utils.internals.ThreadUtils {
    private ThreadUtils() {}
}
