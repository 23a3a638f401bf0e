package moldau.trials.tables;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.registry.rest.LocalRegistry;
import moldau.registry.rest.RegistryClient;
import moldau.registry.store.SchemaStore;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// Four topics in both modes and all formats, into which a plain and two transactional producers write in steps.
final class Traffic implements AutoCloseable {
    final List<TopicHistory> topics;

    private final Random random;
    private final Admin admin;
    private final ClusterAdmin registryAdmin;
    private final Producer<byte[], byte[]> plain;
    private final List<Transactions> transactional = new ArrayList<>();

    /// @param open the records of its transaction; empty between two
    private record Transactions(Producer<byte[], byte[]> producer, List<TopicHistory.Sent> open) {}

    /// @param registryBrokers of the cluster whose built-in registry gets the schemas
    Traffic(String brokers, String registryBrokers, long seed) throws Exception {
        random = new Random(seed);
        admin = Admin.create(Map.of("bootstrap.servers", brokers));
        registryAdmin = ClusterAdmin.open(Map.of("bootstrap.servers", registryBrokers));
        var registry = new RegistryClient(new LocalRegistry(new SchemaStore(() -> registryAdmin)));
        boolean isProtobufLatest = random.nextBoolean();
        topics = List.of(new TopicHistory("sales", false, new AvroValues(), random, registry),
                new TopicHistory("stock", true, new AvroValues(), random, registry),
                new TopicHistory("trips", isProtobufLatest, new ProtobufValues(), random, registry),
                new TopicHistory("pages", !isProtobufLatest, new JsonValues(), random, registry));
        admin.createTopics(names().stream().map(each -> new NewTopic(each, TopicHistory.PARTITIONS, (short) 1))
                .toList()).all().get();
        plain = producer(brokers, Map.of());
        for (String id : List.of("one", "two")) {
            transactional.add(new Transactions(producer(brokers, Map.of("transactional.id", id,
                    "transaction.timeout.ms", "600000")), new ArrayList<>()));
            transactional.getLast().producer.initTransactions();
        }
        for (TopicHistory each : topics) {
            for (int at = 0; at < TopicHistory.PARTITIONS; at++) each.sendGood(plain, at).commit();
        }
    }

    static Producer<byte[], byte[]> producer(String brokers, Map<String, String> more) {
        var settings = new HashMap<String, Object>(more);
        settings.put("bootstrap.servers", brokers);
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    List<String> names() {
        return topics.stream().map(each -> each.topic).toList();
    }

    /// Writes records, and may leave transactions open. Returns a record that none of those holds back.
    RecordMetadata step() throws Exception {
        endTransactions();
        if (random.nextInt(3) > 0) anyTopic().changeSchema();
        RecordMetadata first = anyTopic().sendAny(plain).commit();
        var sent = new ArrayList<TopicHistory.Sent>();
        for (int left = random.nextInt(300); left > 0; left--) {
            if (random.nextInt(3) == 0) {
                sent.add(anyTopic().sendAny(plain));
                continue;
            }
            Transactions each = transactional.get(random.nextInt(transactional.size()));
            if (each.open.isEmpty()) each.producer.beginTransaction();
            each.open.add(anyTopic().sendAny(each.producer));
            if (random.nextInt(40) == 0) end(each);
        }
        for (TopicHistory.Sent each : sent) each.commit();
        for (Transactions each : transactional) each.producer.flush();
        return first;
    }

    private TopicHistory anyTopic() {
        return topics.get(random.nextInt(topics.size()));
    }

    void endTransactions() throws Exception {
        for (Transactions each : transactional) if (!each.open.isEmpty()) end(each);
    }

    private void end(Transactions each) throws Exception {
        // An abort would otherwise drop the records that are not in the log yet.
        each.producer.flush();
        if (random.nextInt(3) == 0) {
            each.producer.abortTransaction();
        } else {
            each.producer.commitTransaction();
            for (TopicHistory.Sent sent : each.open) sent.commit();
        }
        each.open.clear();
    }

    /// Writes a last record into each partition, behind the markers of all transactions.
    List<RecordMetadata> finish() throws Exception {
        endTransactions();
        var last = new ArrayList<RecordMetadata>();
        for (TopicHistory each : topics) {
            for (int at = 0; at < TopicHistory.PARTITIONS; at++) last.add(each.sendGood(plain, at).commit());
        }
        return last;
    }

    /// Whether the writers' consumer group shows that a table has this record.
    boolean isInTable(RecordMetadata record) throws Exception {
        OffsetAndMetadata next = admin.listConsumerGroupOffsets("moldau-tables").partitionsToOffsetAndMetadata().get()
                .get(new TopicPartition(record.topic(), record.partition()));
        return next != null && next.offset() > record.offset();
    }

    @Override
    public void close() {
        transactional.forEach(each -> each.producer.close());
        plain.close();
        registryAdmin.close();
        admin.close();
    }
}
