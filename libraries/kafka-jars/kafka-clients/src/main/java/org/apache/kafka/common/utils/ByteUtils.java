package org.apache.kafka.common.utils;

/// The name that the class had up to Kafka 4.3, which serializers that were compiled before 4.4 use.
public final class ByteUtils extends org.apache.kafka.common.utils.internals.ByteUtils {
    private ByteUtils() {}
}
