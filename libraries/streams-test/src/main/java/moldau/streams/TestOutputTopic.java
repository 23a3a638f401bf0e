package moldau.streams;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import moldau.client.common.serialization.Deserializer;
import moldau.client.producer.ProducerRecord;
import moldau.streams.test.TestRecord;

/// Reads the records that a topology has written to a topic. Each record is returned once.
public class TestOutputTopic<K, V> {
    private final TopologyTestDriver driver;
    private final String topic;
    private final Deserializer<K> keyDeserializer;
    private final Deserializer<V> valueDeserializer;

    TestOutputTopic(TopologyTestDriver driver, String topic, Deserializer<K> keyDeserializer,
            Deserializer<V> valueDeserializer) {
        this.driver = driver;
        this.topic = Objects.requireNonNull(topic, "topic is null");
        this.keyDeserializer = Objects.requireNonNull(keyDeserializer, "keyDeserializer is null");
        this.valueDeserializer = Objects.requireNonNull(valueDeserializer, "valueDeserializer is null");
    }

    public V readValue() {
        return readRecord().value();
    }

    public KeyValue<K, V> readKeyValue() {
        TestRecord<K, V> record = readRecord();
        return new KeyValue<>(record.key(), record.value());
    }

    /// Reads the next record.
    ///
    /// @throws java.util.NoSuchElementException if there is none
    public TestRecord<K, V> readRecord() {
        ProducerRecord<byte[], byte[]> raw = driver.read(topic);
        K key = keyDeserializer.deserialize(raw.topic(), raw.headers(), raw.key());
        V value = valueDeserializer.deserialize(raw.topic(), raw.headers(), raw.value());
        return new TestRecord<>(key, value, raw.headers(), raw.timestamp());
    }

    public List<TestRecord<K, V>> readRecordsToList() {
        List<TestRecord<K, V>> records = new ArrayList<>();
        while (!isEmpty()) records.add(readRecord());
        return records;
    }

    /// Reads all records, and returns the latest value of each key. No key may be null.
    public Map<K, V> readKeyValuesToMap() {
        Map<K, V> values = new HashMap<>();
        while (!isEmpty()) {
            TestRecord<K, V> record = readRecord();
            if (record.key() == null) {
                throw new IllegalStateException("A record of " + topic + " has no key, so that it has no place in a"
                        + " map. Read a list instead.");
            }
            values.put(record.key(), record.value());
        }
        return values;
    }

    public List<KeyValue<K, V>> readKeyValuesToList() {
        List<KeyValue<K, V>> all = new ArrayList<>();
        while (!isEmpty()) all.add(readKeyValue());
        return all;
    }

    public List<V> readValuesToList() {
        List<V> values = new ArrayList<>();
        while (!isEmpty()) values.add(readValue());
        return values;
    }

    public final long getQueueSize() {
        return driver.queueSize(topic);
    }

    public final boolean isEmpty() {
        return driver.queueSize(topic) == 0;
    }

    @Override
    public String toString() {
        return "TestOutputTopic[topic='" + topic + "', keyDeserializer="
                + keyDeserializer.getClass().getSimpleName() + ", valueDeserializer="
                + valueDeserializer.getClass().getSimpleName() + ", size=" + getQueueSize() + "]";
    }
}
