package moldau.streams;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import moldau.client.common.serialization.Serializer;
import moldau.streams.test.TestRecord;

/// Writes records to an input topic of a [TopologyTestDriver]. Each record is completely processed before the call
/// returns.
public class TestInputTopic<K, V> {
    private final TopologyTestDriver driver;
    private final String topic;
    private final Serializer<K> keySerializer;
    private final Serializer<V> valueSerializer;
    private Instant currentTime;
    private Duration advance;

    TestInputTopic(TopologyTestDriver driver, String topic, Serializer<K> keySerializer,
            Serializer<V> valueSerializer, Instant startTimestamp, Duration autoAdvance) {
        this.driver = driver;
        this.topic = Objects.requireNonNull(topic, "topic is null");
        this.keySerializer = Objects.requireNonNull(keySerializer, "keySerializer is null");
        this.valueSerializer = Objects.requireNonNull(valueSerializer, "valueSerializer is null");
        this.currentTime = Objects.requireNonNull(startTimestamp, "startTimestamp is null");
        this.advance = checked(autoAdvance);
    }

    private static Duration checked(Duration advance) {
        if (advance.isNegative()) {
            throw new IllegalArgumentException("Time cannot go back from record to record, as by " + advance);
        }
        return advance;
    }

    /// Advances the timestamp that is given to records without one.
    public void advanceTime(Duration advance) {
        if (advance.isNegative()) {
            throw new IllegalArgumentException(
                    "Time cannot be moved back, as by " + advance);
        }
        currentTime = currentTime.plus(advance);
    }

    private Instant next(Duration step) {
        Instant time = currentTime;
        currentTime = currentTime.plus(step);
        return time;
    }

    public void pipeInput(TestRecord<K, V> record) {
        Instant time = record.getRecordTime() != null ? record.getRecordTime() : next(advance);
        driver.pipe(topic, keySerializer.serialize(topic, record.headers(), record.key()),
                valueSerializer.serialize(topic, record.headers(), record.value()),
                record.headers(), time.toEpochMilli());
    }

    public void pipeInput(V value) {
        pipeInput(new TestRecord<>(value));
    }

    public void pipeInput(K key, V value) {
        pipeInput(new TestRecord<>(key, value));
    }

    public void pipeInput(V value, Instant timestamp) {
        pipeInput(new TestRecord<>(null, value, timestamp));
    }

    public void pipeInput(K key, V value, long timestampMs) {
        pipeInput(new TestRecord<>(key, value, null, timestampMs));
    }

    public void pipeInput(K key, V value, Instant timestamp) {
        pipeInput(new TestRecord<>(key, value, timestamp));
    }

    public void pipeRecordList(List<? extends TestRecord<K, V>> records) {
        for (TestRecord<K, V> record : records) pipeInput(record);
    }

    public void pipeKeyValueList(List<KeyValue<K, V>> keyValues) {
        for (KeyValue<K, V> each : keyValues) pipeInput(each.key, each.value);
    }

    public void pipeValueList(List<V> values) {
        for (V value : values) pipeInput(value);
    }

    /// Writes the records, with timestamps that are `advance` apart.
    public void pipeKeyValueList(
            List<KeyValue<K, V>> keyValues, Instant startTimestamp, Duration advance) {
        Instant time = startTimestamp;
        for (KeyValue<K, V> each : keyValues) {
            pipeInput(each.key, each.value, time);
            time = time.plus(advance);
        }
    }

    /// Writes the records, with timestamps that are `advance` apart.
    public void pipeValueList(List<V> values, Instant startTimestamp, Duration advance) {
        Instant time = startTimestamp;
        for (V value : values) {
            pipeInput(value, time);
            time = time.plus(advance);
        }
    }

    @Override
    public String toString() {
        return "TestInputTopic[topic='" + topic + "', keySerializer="
                + keySerializer.getClass().getSimpleName() + ", valueSerializer="
                + valueSerializer.getClass().getSimpleName() + "]";
    }
}
