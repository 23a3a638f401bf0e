package moldau.trials.mirrors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import moldau.records.json.JsonFields;
import moldau.records.subject.SchemaDefinition;
import moldau.registry.rest.RegistryClient;
import moldau.registry.rest.RemoteRegistry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.internals.ByteUtils;

/// Apache's producer and consumer on one topic, with a ledger that outlives their restarts. The consumer's group must
/// read each acknowledged record once, with the schema that it was written with, and no other record.
///
/// A record's key is its number. Its value is that number in Avro, after the id of its schema.
final class LedgerApplication implements AutoCloseable {
    private static final int RECORDS_AT_ONCE = 5;
    private static final int ABORTS_EVERY = 4;
    private static final Duration PAUSE = Duration.ofMillis(150);
    private static final String PATIENCE_MS = "240000";

    final String topic;

    private final boolean isTransactional;
    private final long first;
    /// The field that tells the schema of each record from all others, by the record's number.
    private final Map<Long, String> marks = new ConcurrentHashMap<>();
    private final Set<Long> acknowledged = new ConcurrentSkipListSet<>();
    private final Set<Long> read = new ConcurrentSkipListSet<>();
    private final List<FutureTask<Void>> running = new ArrayList<>();
    private volatile Writing writing;
    private volatile boolean isStopping;
    private long next;

    private record Writing(int schemaId, String mark) {}

    /// @param first the number of its first record. Records with lower numbers are another instance's.
    LedgerApplication(String topic, boolean isTransactional, long first) {
        this.topic = topic;
        this.isTransactional = isTransactional;
        this.first = first;
        this.next = first;
    }

    /// Registers a new version of the schema, and writes with it from now on.
    void evolve(String registry, String version) {
        String mark = topic + '_' + version;
        String schema = """
                {"type":"record","name":"Entry","fields":[{"name":"number","type":"long"},\
                {"name":"%s","type":"null","default":null}]}""".formatted(mark);
        writing = new Writing(new RegistryClient(new RemoteRegistry(registry)).register(topic + "-value",
                SchemaDefinition.of(new JsonFields(Map.of("schema", schema))), false, Map.of()).id(), mark);
    }

    void start(MirrorSide at, String registry) {
        isStopping = false;
        for (Callable<Void> each : List.<Callable<Void>>of(() -> produce(at), () -> consume(at, registry))) {
            running.add(new FutureTask<>(each));
            Thread.ofPlatform().name(topic).daemon().start(running.getLast());
        }
    }

    private Void produce(MirrorSide at) throws Exception {
        Map<String, Object> settings = at.settings("max.block.ms", PATIENCE_MS, "delivery.timeout.ms", PATIENCE_MS);
        if (isTransactional) settings.putAll(Map.of("transactional.id", topic, "transaction.timeout.ms", PATIENCE_MS));
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new ByteArraySerializer())) {
            if (isTransactional) producer.initTransactions();
            for (int round = 1; !isStopping; round++, Thread.sleep(PAUSE)) {
                if (isTransactional) producer.beginTransaction();
                List<Long> sent = send(producer);
                if (isTransactional && round % ABORTS_EVERY == 0) {
                    producer.abortTransaction();
                    continue;
                }
                if (isTransactional) producer.commitTransaction();
                acknowledged.addAll(sent);
            }
        }
        return null;
    }

    private List<Long> send(KafkaProducer<String, byte[]> producer) throws Exception {
        var sent = new HashMap<Long, Future<?>>();
        for (Writing with = writing; sent.size() < RECORDS_AT_ONCE; next++) {
            ByteBuffer value = ByteBuffer.allocate(5 + ByteUtils.sizeOfVarlong(next));
            ByteUtils.writeVarlong(next, value.put((byte) 0).putInt(with.schemaId));
            marks.put(next, with.mark);
            sent.put(next, producer.send(new ProducerRecord<>(topic, Long.toString(next), value.array())));
        }
        for (Future<?> each : sent.values()) each.get();
        return List.copyOf(sent.keySet());
    }

    private Void consume(MirrorSide at, String registry) {
        var schemas = new HashMap<Integer, String>();
        try (var consumer = consumer(at, "group.id", topic + "-readers", "enable.auto.commit", "false")) {
            consumer.subscribe(List.of(topic));
            while (!isStopping) {
                var records = consumer.poll(PAUSE);
                for (var each : records) enter(each, registry, schemas, read);
                if (!records.isEmpty()) consumer.commitSync();
            }
        }
        return null;
    }

    private static KafkaConsumer<String, byte[]> consumer(MirrorSide at, String... more) {
        Map<String, Object> settings = at.settings(more);
        settings.putAll(Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest",
                "default.api.timeout.ms", PATIENCE_MS, "allow.auto.create.topics", "false"));
        return new KafkaConsumer<>(settings, new StringDeserializer(), new ByteArrayDeserializer());
    }

    /// @param schemas what the registry has said so far, by id
    private void enter(
            ConsumerRecord<String, byte[]> record, String registry, Map<Integer, String> schemas, Set<Long> in) {
        ByteBuffer value = ByteBuffer.wrap(record.value()).position(1);
        String schema = schemas.computeIfAbsent(
                value.getInt(), id -> new RegistryClient(new RemoteRegistry(registry)).byId(id, "").text());
        long number = ByteUtils.readVarlong(value);
        if (number < first) return;
        String what = "record " + number + " at offset " + record.offset() + " of " + topic + '-' + record.partition();
        assertEquals(Long.toString(number), record.key(), what);
        assertTrue(marks.containsKey(number), what + " is not of this application");
        assertTrue(schema.contains('"' + marks.get(number) + '"'), what + " is misread with " + schema);
        assertTrue(in.add(number), what + " is read twice");
    }

    /// Waits until more records are acknowledged than now, and until the group has read all up to those.
    void awaitProgress() throws Exception {
        int before = acknowledged.size();
        await("new records", () -> acknowledged.size() >= before + ABORTS_EVERY * RECORDS_AT_ONCE);
        Set<Long> due = Set.copyOf(acknowledged);
        await("its group to read " + due.size() + " records", () -> read.containsAll(due));
    }

    private void await(String what, Callable<Boolean> condition) throws Exception {
        MirrorSide.await(() -> topic + ": " + what + ", with " + this, () -> {
            for (FutureTask<Void> each : running) if (each.isDone()) each.get();
            return condition.call();
        });
    }

    int acknowledged() {
        return acknowledged.size();
    }

    /// Stops both clients wherever they are, so the group may have a backlog.
    void stop() throws Exception {
        isStopping = true;
        for (FutureTask<Void> each : running) each.get();
        running.clear();
        assertTrue(acknowledged.containsAll(read), topic + " has shown a record of an aborted transaction");
    }

    /// Checks that a new reader of the stopped application's topic gets exactly the acknowledged records.
    void audit(MirrorSide at, String registry) throws Exception {
        var found = new TreeSet<Long>();
        var schemas = new HashMap<Integer, String>();
        try (var consumer = consumer(at)) {
            var partitions = consumer.partitionsFor(topic).stream()
                    .map(each -> new TopicPartition(topic, each.partition())).toList();
            consumer.assign(partitions);
            await("all records", () -> {
                consumer.poll(PAUSE).forEach(each -> enter(each, registry, schemas, found));
                return found.size() >= acknowledged.size() && consumer.endOffsets(partitions).entrySet().stream()
                        .allMatch(each -> consumer.position(each.getKey()) >= each.getValue());
            });
        }
        assertEquals(acknowledged, found, topic);
    }

    @Override
    public String toString() {
        return acknowledged.size() + " acknowledged, " + (marks.size() - acknowledged.size()) + " aborted, "
                + read.size() + " read by the group, " + Set.copyOf(marks.values()).size() + " schemas";
    }

    @Override
    public void close() {
        isStopping = true;
        running.forEach(each -> each.cancel(true));
    }
}
