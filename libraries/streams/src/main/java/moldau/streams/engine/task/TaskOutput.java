package moldau.streams.engine.task;

import moldau.client.common.header.Headers;
import moldau.streams.processor.api.RecordMetadata;

/// Where a task's records go: results and changes of stores.
public interface TaskOutput {
    /// Sends a record, some time.
    ///
    /// @param partition -1: chosen by the key's bytes, as a producer does
    /// @param key null if there is none
    /// @param value null if there is none
    /// @param headers null if there are none; not changed any more
    void send(String topic, int partition, byte[] key, byte[] value, long timestampMs,
            Headers headers);

    /// The same for the result of a sink, of which a handler is told more if it cannot be written.
    ///
    /// @param origin the input record that it was made of; borrowed until this returns
    default void sendResult(String topic, int partition, byte[] key, byte[] value, long timestampMs,
            Headers headers, String sink, RecordMetadata origin) {
        send(topic, partition, key, value, timestampMs, headers);
    }

    /// Whether a crash can lose a record and keep one that was sent later to another topic.
    default boolean mayLoseSomeRecords() {
        return false;
    }

    /// Waits until the brokers have answered all that was sent.
    ///
    /// @return false if a record has failed
    default boolean awaitSent() {
        return true;
    }

    /// How many partitions a topic has.
    ///
    /// @throws moldau.streams.errors.StreamsException if there is no such topic
    int partitions(String topic);
}
