package org.apache.kafka.clients.producer.internals;

/// The type of a producer's field `sender`. Datadog's agent traces no producer whose field has another type.
public final class Sender {

    /// Flink calls it by reflection. Moldau's I/O thread is woken by whoever gives it work.
    public void wakeup() {}
}
