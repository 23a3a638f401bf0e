package org.apache.kafka.common.utils;

/// A prefix for log lines, under the name that it had up to Kafka 4.3. Micronaut's health indicator creates one.
public final class LogContext {
    private final String prefix;

    public LogContext(String prefix) {
        this.prefix = prefix == null ? "" : prefix;
    }

    public String logPrefix() {
        return prefix;
    }
}
