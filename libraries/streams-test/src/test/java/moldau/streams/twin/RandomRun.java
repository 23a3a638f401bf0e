package moldau.streams.twin;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Function;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.TestInputTopic;
import org.apache.kafka.streams.TestOutputTopic;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.test.TestRecord;

/// Runs the program that a seed makes on records that it makes, too, and tells all that came out of
/// it. Written for Apache Kafka Streams; its twin has the same text.
public final class RandomRun implements Function<Long, List<String>> {
    private static final List<String> TOPICS = List.of("a", "b", "t", "u", "g");

    @Override
    public List<String> apply(Long seed) {
        Random random = new Random(seed);
        List<String> told = new ArrayList<>();
        Properties properties = new Properties();
        properties.put("application.id", "app");
        properties.put("bootstrap.servers", "none:1");
        properties.put("default.key.serde",
                "org.apache.kafka.common.serialization.Serdes$StringSerde");
        properties.put("default.value.serde",
                "org.apache.kafka.common.serialization.Serdes$StringSerde");
        boolean onDisk = random.nextInt(20) == 0 && Boolean.getBoolean("streams.disk");
        String stores = onDisk ? "RocksDB" : "InMemory";
        told.add("stores " + stores);
        properties.put("dsl.store.suppliers.class", "org.apache.kafka.streams.state"
                + ".BuiltInDslStoreSuppliers$" + stores + "DslStoreSuppliers");
        properties.put("state.dir", System.getProperty("java.io.tmpdir") + "/moldau-twins-"
                + ProcessHandle.current().pid());
        if (random.nextInt(4) == 0) {
            told.add("optimized");
            properties.put("topology.optimization", "all");
        }
        try {
            RandomTopology program = new RandomTopology(random, properties, told);
            try (TopologyTestDriver driver = new TopologyTestDriver(
                    program.builder().build(properties), properties, Instant.ofEpochMilli(0))) {
                run(driver, random, program.outputs(), told);
                stores(driver, told);
                ownTopics(driver, told);
            }
        } catch (RuntimeException e) {
            Throwable cause = e;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            told.add("failed: " + cause.getClass().getSimpleName());
            if (System.getProperty("streams.trace") != null) {
                e.printStackTrace();
            }
        }
        return told;
    }

    private void run(TopologyTestDriver driver, Random random, int outputs, List<String> told) {
        List<TestInputTopic<String, String>> inputs = new ArrayList<>();
        for (String topic : TOPICS) {
            inputs.add(driver.createInputTopic(
                    topic, new StringSerializer(), new StringSerializer()));
        }
        List<TestOutputTopic<String, String>> results = new ArrayList<>();
        for (int i = 0; i < outputs; i++) {
            results.add(driver.createOutputTopic(
                    "out-" + i, new StringDeserializer(), new StringDeserializer()));
        }
        long now = 0;
        int records = 10 + random.nextInt(50);
        for (int i = 0; i < records; i++) {
            int topic = random.nextInt(TOPICS.size());
            String key = random.nextInt(25) == 0 ? null : letter(random);
            String value = random.nextInt(7) == 0 ? null : letter(random) + i;
            now += random.nextInt(random.nextInt(10) == 0 ? 100 : 8);
            long timestamp = Math.max(0, now - (random.nextInt(3) == 0 ? random.nextInt(40) : 0));
            if (random.nextInt(3) == 0) {
                driver.advanceWallClockTime(Duration.ofMillis(random.nextInt(3000)));
            }
            told.add(TOPICS.get(topic) + " " + key + "=" + value + " at " + timestamp);
            Headers headers = new RecordHeaders();
            headers.add("n", String.valueOf(i).getBytes(StandardCharsets.UTF_8));
            try {
                inputs.get(topic).pipeInput(new TestRecord<>(key, value, headers, timestamp));
            } catch (IllegalArgumentException e) {
                told.add("  not an input");
            }
            for (int j = 0; j < outputs; j++) {
                for (TestRecord<String, String> record : results.get(j).readRecordsToList()) {
                    told.add("  out-" + j + " " + record.key() + "=" + record.value() + " at "
                            + record.timestamp() + " of " + headers(record.headers()));
                }
            }
        }
    }

    private static String headers(Headers headers) {
        StringBuilder text = new StringBuilder();
        for (Header header : headers) {
            text.append(header.key()).append(new String(header.value(), StandardCharsets.UTF_8));
        }
        return text.toString();
    }

    private static String letter(Random random) {
        return String.valueOf((char) ('A' + random.nextInt(3)));
    }

    private static void stores(TopologyTestDriver driver, List<String> told) {
        for (String name : new TreeSet<>(driver.getAllStateStores().keySet())) {
            // Those of joins are nobody's business.
            if (!name.startsWith("store-") && !name.matches("[tug]-.*")) {
                continue;
            }
            told.add("store " + name);
            if (driver.getTimestampedKeyValueStore(name) != null) {
                tell(driver.getTimestampedKeyValueStore(name).all(), told);
            } else if (driver.getTimestampedWindowStore(name) != null) {
                tell(driver.getTimestampedWindowStore(name).all(), told);
            } else if (driver.getSessionStore(name) != null) {
                for (String key : List.of("A", "B", "C")) {
                    tell(driver.getSessionStore(name).fetch(key), told);
                }
            }
        }
    }

    /// What went to changelogs and repartition topics, byte for byte.
    private static void ownTopics(TopologyTestDriver driver, List<String> told) {
        for (String topic : new TreeSet<>(driver.producedTopicNames())) {
            if (!topic.startsWith("app-")) {
                continue;
            }
            told.add("topic " + topic);
            // Buffers are logged by the wall clock, and their keys in the order of a hash table.
            boolean isBuffer = topic.matches(".*(SUPPRESS|late).*");
            List<TestRecord<byte[], byte[]>> records = driver.createOutputTopic(topic,
                    new ByteArrayDeserializer(), new ByteArrayDeserializer()).readRecordsToList();
            if (topic.endsWith(RandomTopology.VERSIONS_CHANGELOG)) {
                records = Versions.of(records, RandomTopology.HISTORY_MS);
            }
            if (isBuffer) {
                records.sort(Comparator.comparing(record -> hex(record.key())));
            }
            for (TestRecord<byte[], byte[]> record : records) {
                // Nobody reads headers of changelogs but theirs.
                boolean isChangelog = topic.endsWith("-changelog");
                told.add("  " + hex(record.key()) + "=" + hex(record.value())
                        + (isBuffer ? "" : " at " + record.timestamp())
                        + (isChangelog ? "" : " of " + headers(record.headers())));
            }
        }
    }

    private static String hex(byte[] bytes) {
        return bytes == null ? "null" : HexFormat.of().formatHex(bytes);
    }

    private static void tell(KeyValueIterator<?, ?> rows, List<String> told) {
        try (rows) {
            rows.forEachRemaining(row -> told.add("  " + row.key + "=" + row.value));
        }
    }
}
