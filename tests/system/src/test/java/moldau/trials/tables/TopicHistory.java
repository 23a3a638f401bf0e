package moldau.trials.tables;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import moldau.records.json.PlainJson;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SubjectNames;
import moldau.registry.rest.RegistryClient;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;

/// The random records of one topic, and the rows that its table must have for them.
final class TopicHistory {
    static final int PARTITIONS = 3;
    private static final int KEYS = 150;
    private static final int UNKNOWN_SCHEMA = 999_999;

    final String topic;
    final boolean isLatest;

    private final ValueFormat format;
    private final Random random;
    private final RegistryClient registry;
    private final ShapeChanges changes;
    private final List<Version> versions = new ArrayList<>();
    private final List<Row> committed = new ArrayList<>();

    private record Version(int id, String type, Shape.Struct shape) {}

    /// @param cells without the partition and the offset
    private record Row(int partition, long offset, Map<Object, Object> cells, boolean isTombstone) {}

    /// A record on its way. It counts once [#commit] is called.
    final class Sent {
        private final Future<RecordMetadata> receipt;
        private final Map<Object, Object> cells;
        private final boolean isTombstone;

        private Sent(Future<RecordMetadata> receipt, Map<Object, Object> cells, boolean isTombstone) {
            this.receipt = receipt;
            this.cells = cells;
            this.isTombstone = isTombstone;
        }

        RecordMetadata commit() throws ExecutionException, InterruptedException {
            RecordMetadata at = receipt.get();
            committed.add(new Row(at.partition(), at.offset(), cells, isTombstone));
            return at;
        }
    }

    TopicHistory(String topic, boolean isLatest, ValueFormat format, Random random, RegistryClient registry) {
        this.topic = topic;
        this.isLatest = isLatest;
        this.format = format;
        this.random = random;
        this.registry = registry;
        this.changes = new ShapeChanges(random, format.scalars());
        registry.setLevel(topic + "-value", "NONE");
        register(changes.first());
    }

    void changeSchema() {
        register(changes.next(versions.getLast().shape));
    }

    private void register(Shape.Struct shape) {
        var definition = new SchemaDefinition(format.type(), format.schema(shape), List.of(), null, null);
        versions.add(new Version(registry.register(topic + "-value", definition, false, Map.of()).id(),
                registry.parse(definition, SubjectNames.USUAL_CONTEXT).recordName(), shape));
    }

    /// Sends a record that fits. A table stops if its first ones do not.
    Sent sendGood(Producer<byte[], byte[]> producer, int partition) throws IOException {
        return sendValue(producer, partition, versions.getLast());
    }

    Sent sendAny(Producer<byte[], byte[]> producer) throws IOException {
        int partition = random.nextInt(PARTITIONS);
        Version version = versions.get(random.nextInt(versions.size()));
        return switch (random.nextInt(30)) {
            case 0, 1, 2 -> send(producer, partition, null, Map.of());
            case 3 -> sendBad(producer, partition, switch (random.nextInt(4)) {
                case 0 -> marked(UNKNOWN_SCHEMA, new byte[] {0, 0});
                case 1 -> marked(version.id, new byte[] {-1, -1, -1});
                case 2 -> new byte[] {-1, -2, 7};
                default -> "no schema".getBytes(UTF_8);
            });
            // Some producers still have an earlier schema.
            case 4, 5, 6, 7, 8 -> sendValue(producer, partition, version);
            default -> sendGood(producer, partition);
        };
    }

    private Sent sendValue(Producer<byte[], byte[]> producer, int partition, Version version) throws IOException {
        Object value = version.shape.value(random);
        var cells = new HashMap<Object, Object>(
                (Map<?, ?>) Shape.cell(version.shape, format.received(version.shape, value)));
        if (version.type != null) cells.put("_type", version.type);
        return send(producer, partition, marked(version.id, format.encode(version.shape, value)), cells);
    }

    private Sent sendBad(Producer<byte[], byte[]> producer, int partition, byte[] value) {
        return send(producer, partition, value, error(value));
    }

    private static Map<Object, Object> error(byte[] value) {
        return value == null ? Map.of("_error", true) : Map.of("_error", true, "_raw", bytes(value));
    }

    private Sent send(Producer<byte[], byte[]> producer, int partition, byte[] value, Map<?, ?> ofValue) {
        boolean hasKey = random.nextInt(50) > 0 || committed.size() < PARTITIONS;
        String key = hasKey ? "key-" + partition + "-" + random.nextInt(KEYS / PARTITIONS) : null;
        // In one partition, the later offset must win whatever the timestamps are.
        long timeMs = System.currentTimeMillis() - random.nextInt(3_600_000);
        var record = new ProducerRecord<>(topic, partition, timeMs, hasKey ? key.getBytes(UTF_8) : null, value);
        var headers = new ArrayList<>();
        for (int left = random.nextInt(3); left > 0; left--) {
            var header = (byte[]) Shape.Scalar.BYTES.value(random);
            record.headers().add("trace", header);
            headers.add(new TreeMap<>(Map.of("key", "trace", "value", bytes(header))));
        }
        var cells = new HashMap<Object, Object>(ofValue);
        if (isLatest && !hasKey) cells.putAll(error(value));
        cells.putAll(Map.of("_timestamp", "time " + timeMs * 1_000, "_headers", headers));
        if (hasKey) cells.put("_key", key);
        if (!isLatest) cells.put("_tombstone", value == null);
        return new Sent(producer.send(record), cells, value == null);
    }

    private static Object bytes(byte[] value) {
        return Shape.cell(Shape.Scalar.BYTES, value);
    }

    private static byte[] marked(int id, byte[] payload) {
        return ByteBuffer.allocate(5 + payload.length).put((byte) 0).putInt(id).put(payload).array();
    }

    long records() {
        return committed.size();
    }

    /// Checks that a table has exactly the rows of the committed records before its own offsets.
    ///
    /// @param table as `read_tables.py` prints it
    /// @return the number of those records
    long check(Map<?, ?> table) {
        var offsets = (Map<?, ?>) table.get("offsets");
        List<Row> read = committed.stream().filter(each -> each.offset < number(offsets, "" + each.partition))
                .sorted(Comparator.comparing(Row::partition).thenComparing(Row::offset)).toList();
        var last = new HashMap<Object, Row>();
        read.forEach(each -> last.put(each.cells.get("_key"), each));
        List<String> expected = read.stream().filter(each -> !isLatest || !each.cells.containsKey("_key")
                || last.get(each.cells.get("_key")) == each && !each.isTombstone).map(each -> {
                    var cells = new HashMap<>(each.cells);
                    cells.putAll(Map.of("_topic_partition", "int " + each.partition, "_offset", "int " + each.offset));
                    return text(cells);
                }).toList();
        List<String> found = ((List<?>) table.get("rows")).stream().map(TopicHistory::text).toList();
        for (int at = 0; at < Math.min(expected.size(), found.size()); at++) {
            assertEquals(expected.get(at), found.get(at), "row " + at + " of " + topic);
        }
        assertEquals(expected.size(), found.size(), "the rows of " + topic);
        assertEquals(read.size(), number(table, "records"), "the records that " + topic + " has counted");
        assertEquals(read.stream().filter(each -> each.cells.containsKey("_error")).count(), number(table, "errors"),
                "the errors that " + topic + " has counted");
        return read.size();
    }

    private static long number(Map<?, ?> fields, String name) {
        return ((Number) fields.get(name)).longValue();
    }

    private static String text(Object row) {
        return PlainJson.write(PlainJson.sorted(row));
    }
}
