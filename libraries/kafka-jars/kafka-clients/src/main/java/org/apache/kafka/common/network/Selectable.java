package org.apache.kafka.common.network;

/// Only the name of Apache's interface. The JVM loads it to verify a class that Micronaut's health indicator depends
/// on, even when that checks the cluster with an admin client.
public interface Selectable {}
