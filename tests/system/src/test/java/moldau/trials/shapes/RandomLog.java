package moldau.trials.shapes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;

/// Writes random records to a topic of one partition, and knows what a reader of committed records must then see.
final class RandomLog {
    static final int SEGMENT_BYTES = 2_048;
    /// The key of the last record, at which readers stop.
    static final String LAST = "last";
    private static final int PRODUCERS = 4;
    private static final int KEYS = 12;

    final String topic;
    private final Random random;
    private final boolean isCompacted;
    private final TreeMap<Long, ProducerRecord<String, String>> committed = new TreeMap<>();
    /// The offset of a record that compaction removes last.
    private long probe;

    RandomLog(String topic, boolean isCompacted, Random random) {
        this.topic = topic;
        this.isCompacted = isCompacted;
        this.random = random;
    }

    /// The log of another topic that begins with the same records.
    RandomLog copiedTo(String other) {
        var copy = new RandomLog(other, isCompacted, random);
        copy.committed.putAll(committed);
        return copy;
    }

    /// Producers follow each other, because KafkaJS cannot filter aborted transactions that overlap.
    void write(String address) throws Exception {
        for (int i = 0; i < PRODUCERS; i++) writeAsOneProducer(address, i % 2 == 1);
        try (var producer = producer(address, Map.of())) {
            append(producer, "probe", "old");
            probe = committed.lastKey();
            append(producer, "probe", "new");
            for (int i = 0; i < 2; i++) append(producer, "rolls-" + i, "x".repeat(SEGMENT_BYTES / 2));
        }
    }

    private void writeAsOneProducer(String address, boolean isTransactional) throws Exception {
        var settings = new HashMap<>(Map.of("compression.type", random.nextBoolean() ? "gzip" : "none"));
        if (isTransactional) settings.put("transactional.id", topic + random.nextInt());
        try (var producer = producer(address, settings)) {
            if (isTransactional) producer.initTransactions();
            for (int batches = 4 + random.nextInt(8); batches > 0; batches--) {
                if (isTransactional) producer.beginTransaction();
                var sent = send(producer, Stream.generate(this::record).limit(1 + random.nextInt(4)).toList());
                boolean aborts = isTransactional && random.nextInt(3) == 0;
                if (aborts) producer.abortTransaction();
                else if (isTransactional) producer.commitTransaction();
                if (!aborts) committed.putAll(sent);
            }
        }
    }

    private ProducerRecord<String, String> record() {
        String key = random.nextInt(8) == 0 ? "once-" + random.nextInt() : "key-" + random.nextInt(KEYS);
        return new ProducerRecord<>(topic, key, random.nextInt(8) == 0 ? null : "v".repeat(random.nextInt(400)));
    }

    void finish(String address) throws Exception {
        try (var producer = producer(address, Map.of())) {
            append(producer, LAST, "x".repeat(random.nextInt(400)));
        }
    }

    private void append(KafkaProducer<String, String> producer, String key, String value) throws Exception {
        committed.putAll(send(producer, List.of(new ProducerRecord<>(topic, key, value))));
    }

    private static Map<Long, ProducerRecord<String, String>> send(
            KafkaProducer<String, String> producer, List<ProducerRecord<String, String>> batch) throws Exception {
        List<Future<RecordMetadata>> results = batch.stream().map(producer::send).toList();
        producer.flush();
        var sent = new HashMap<Long, ProducerRecord<String, String>>();
        for (int i = 0; i < batch.size(); i++) sent.put(results.get(i).get().offset(), batch.get(i));
        return sent;
    }

    private static KafkaProducer<String, String> producer(String address, Map<String, String> more) {
        var all = new HashMap<String, Object>(more);
        all.putAll(Map.of("bootstrap.servers", address, "linger.ms", 10_000, "retry.backoff.ms", 5));
        return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
    }

    long probe() {
        return probe;
    }

    void deletedBefore(long offset) {
        committed.headMap(offset).clear();
    }

    /// Requires only committed records, each once and in order, and all that compaction may not remove.
    ///
    /// @param lines of any topics, each as `topic offset key`
    void check(List<String> lines, String reader) {
        List<String> read = lines.stream().filter(each -> each.startsWith(topic + " ")).toList();
        var newest = new HashMap<String, Long>();
        committed.forEach((offset, record) -> newest.put(record.key(), offset));
        var expected = new ArrayList<String>();
        committed.forEach((offset, record) -> {
            String line = topic + " " + offset + " " + record.key();
            boolean mustStay = !isCompacted || record.value() != null && newest.get(record.key()).equals(offset);
            if (mustStay || read.contains(line)) expected.add(line);
        });
        assertEquals(expected, read, reader);
    }
}
