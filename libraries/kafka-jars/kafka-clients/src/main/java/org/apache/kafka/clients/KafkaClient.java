package org.apache.kafka.clients;

/// Only the name of Apache's interface. The JVM loads it to verify Micronaut's health indicator, even when that
/// checks the cluster with an admin client.
public interface KafkaClient {}
