package moldau.records.key;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import moldau.client.engine.producer.Murmur2;

/// The default partitioners of Kafka's client libraries, which put the same key into different partitions.
public enum KeyPartitioner {
    /// Murmur2, which KafkaJS, kafka-python and franz-go use too.
    JAVA,
    /// CRC-32, in Confluent's clients for Python, Go and .NET.
    LIBRDKAFKA,
    /// FNV-1a, which kafka-go's `Hash` uses too.
    SARAMA;

    private static final int FNV_BASIS = 0x811c9dc5;
    private static final int FNV_PRIME = 0x01000193;

    /// Returns null if no partitioner has this name.
    public static KeyPartitioner named(String name) {
        return Stream.of(values()).filter(each -> each.toString().equals(name)).findFirst().orElse(null);
    }

    public int partition(byte[] key, int count) {
        return switch (this) {
            case JAVA -> Murmur2.partition(key, count);
            case LIBRDKAFKA -> {
                var crc = new CRC32();
                crc.update(key);
                yield (int) (crc.getValue() % count);
            }
            case SARAMA -> {
                int hash = FNV_BASIS;
                for (byte each : key) hash = (hash ^ each & 0xff) * FNV_PRIME;
                yield Math.abs(hash % count);
            }
        };
    }

    /// Returns the partitioners that put this key into this partition, in their order.
    public static List<KeyPartitioner> explaining(byte[] key, int partition, int count) {
        return Stream.of(values()).filter(each -> each.partition(key, count) == partition).toList();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
