package org.apache.kafka.clients;

/// Only the name of Apache's class, which Micronaut's health indicator has in its signatures. Nobody can create one:
/// see [ClientUtils#createChannelBuilder].
public final class NetworkClient implements KafkaClient {
    private NetworkClient() {}
}
