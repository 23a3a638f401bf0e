package moldau.streams;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import moldau.client.common.header.Headers;
import moldau.client.producer.ProducerRecord;
import moldau.streams.engine.task.TaskOutput;

/// Captures the records that a task sends, so that the driver can feed them back and the test can read them by topic.
final class CapturedOutput implements TaskOutput {
    private final Map<String, Deque<ProducerRecord<byte[], byte[]>>> byTopic = new HashMap<>();
    private final Deque<ProducerRecord<byte[], byte[]>> fresh = new ArrayDeque<>();

    @Override
    public void send(String topic, int partition, byte[] key, byte[] value, long timestampMs,
            Headers headers) {
        fresh.add(new ProducerRecord<>(topic, partition < 0 ? null : partition, timestampMs,
                key, value, headers));
    }

    /// Every topic has one partition in the test driver.
    @Override
    public int partitions(String topic) {
        return 1;
    }

    /// Returns the next record that the driver has not handled yet, and queues it for the test to read. Returns null if
    /// there is none.
    ProducerRecord<byte[], byte[]> take() {
        ProducerRecord<byte[], byte[]> next = fresh.poll();
        if (next != null) {
            byTopic.computeIfAbsent(next.topic(), _ -> new ArrayDeque<>()).add(next);
        }
        return next;
    }

    Set<String> topics() {
        return Collections.unmodifiableSet(byTopic.keySet());
    }

    Deque<ProducerRecord<byte[], byte[]>> of(String topic) {
        return byTopic.get(topic);
    }
}
