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

/// What a task sent, by topic, and what of it goes back into the topology.
final class Written implements TaskOutput {
    private final Map<String, Deque<ProducerRecord<byte[], byte[]>>> byTopic = new HashMap<>();
    private final Deque<ProducerRecord<byte[], byte[]>> fresh = new ArrayDeque<>();

    @Override
    public void send(String topic, int partition, byte[] key, byte[] value, long timestampMs,
            Headers headers) {
        fresh.add(new ProducerRecord<>(topic, partition < 0 ? null : partition, timestampMs,
                key, value, headers));
    }

    /// A topic has one partition here.
    @Override
    public int partitions(String topic) {
        return 1;
    }

    /// The next record that nobody has looked at yet, or null; it waits for readers from now on.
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
