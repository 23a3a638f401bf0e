package org.apache.kafka.server.quota;

/// What a quota limits.
public enum ClientQuotaType {
    PRODUCE,
    FETCH,
    REQUEST,
    CONTROLLER_MUTATION
}
