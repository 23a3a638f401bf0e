package org.apache.kafka.clients;

/// Tracing agents look in this class for a method of Kafka 3 that tells whether brokers accept headers. Without that
/// method, they rightly assume that all brokers do.
public class ApiVersions {
    public ApiVersions() {}
}
