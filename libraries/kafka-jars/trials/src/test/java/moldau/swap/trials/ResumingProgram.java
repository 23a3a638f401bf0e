package moldau.swap.trials;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/// Takes the classes of Flink's and Hazelcast's sinks through a restart between a checkpoint and its commit, which a
/// whole job reaches only by chance. Their jars are there only at run time, so they are called by reflection.
final class ResumingProgram {
    private static final String FLINK = "org.apache.flink.connector.kafka.sink.internal.FlinkKafkaInternalProducer";
    private static final String JET = "com.hazelcast.jet.kafka.impl.";
    private static final Properties SETTINGS = new Properties();

    /// What a checkpoint keeps of a transaction.
    private record Prepared(String id, Object producerId, Object epoch) {}

    private ResumingProgram() {}

    static void main(String[] arguments) throws Exception {
        SETTINGS.put("bootstrap.servers", arguments[0]);
        SETTINGS.put("key.serializer", StringSerializer.class);
        SETTINGS.put("value.serializer", StringSerializer.class);
        flink();
        System.out.println("flink: " + committed("flink"));
        hazelcast();
        System.out.println("hazelcast: " + committed("hazelcast"));
    }

    private static void flink() throws Exception {
        Prepared second;
        Prepared third;
        Prepared aborted;
        try (var writer = flinkProducer(); var other = flinkProducer(); var committer = flinkProducer()) {
            commit(committer, prepare(writer, "flink-1", "first"));
            // The writer commits again before it goes back to its pool.
            writer.commitTransaction();
            second = prepare(writer, "flink-2", "second");
            aborted = prepare(other, "flink-4", "never");
            third = prepare(committer, "flink-3", "third");
        }
        try (var committer = flinkProducer(); var writer = flinkProducer()) {
            for (Prepared each : List.of(second, third, second)) commit(committer, each);
            call(writer, "setTransactionId", aborted.id());
            writer.initTransactions();
            commit(committer, aborted);
        } catch (ProducerFencedException e) {
            System.out.println("a commit after a takeover: " + e.getClass().getSimpleName());
        }
    }

    @SuppressWarnings("unchecked")
    private static KafkaProducer<String, String> flinkProducer() throws Exception {
        return (KafkaProducer<String, String>) make(FLINK, SETTINGS, "flink-0");
    }

    private static Prepared prepare(KafkaProducer<String, String> producer, String id, String value) throws Exception {
        call(producer, "setTransactionId", id);
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("flink", 0, null, value));
        producer.flush();
        return new Prepared(id, call(producer, "getProducerId"), call(producer, "getEpoch"));
    }

    private static void commit(KafkaProducer<String, String> producer, Prepared transaction) throws Exception {
        call(producer, "setTransactionId", transaction.id());
        call(producer, "resumeTransaction", transaction.producerId(), transaction.epoch());
        producer.commitTransaction();
    }

    /// Hazelcast reads the epoch in the first transaction, and resumes the third with it.
    private static void hazelcast() throws Exception {
        var settings = (Properties) SETTINGS.clone();
        settings.put("transactional.id", "jet");
        var writer = new KafkaProducer<String, String>(settings);
        Object id = make(JET + "WriteKafkaP$KafkaTransactionId", 1L, "job", "sink", 0, 0);
        Object transaction = make(JET + "WriteKafkaP$KafkaTransaction", id, writer,
                call(make("com.hazelcast.logging.NoLogFactory"), "getLogger", "sink"));
        for (String value : List.of("first", "second", "third")) {
            call(transaction, "begin");
            writer.send(new ProducerRecord<>("hazelcast", 0, null, value));
            call(transaction, "flush");
            call(transaction, value.equals("third") ? "release" : "commit");
        }
        try (var committer = new KafkaProducer<String, String>(settings)) {
            call(make(JET + "ResumeTransactionUtil"), "resumeTransaction", committer, call(id, "producerId"),
                    call(id, "epoch"));
            committer.commitTransaction();
        }
    }

    /// Everything up to a last record, which can be read only when all transactions before it have ended.
    private static List<String> committed(String topic) {
        try (var producer = new KafkaProducer<String, String>(SETTINGS)) {
            producer.send(new ProducerRecord<>(topic, 0, null, "end"));
        }
        var settings = new Properties();
        settings.put("bootstrap.servers", SETTINGS.get("bootstrap.servers"));
        settings.put("isolation.level", "read_committed");
        settings.put("auto.offset.reset", "earliest");
        var values = new ArrayList<String>();
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            while (!values.remove("end")) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> values.add(record.value()));
            }
        }
        return values;
    }

    private static Object make(String type, Object... arguments) throws Exception {
        Constructor<?> constructor = Stream.of(Class.forName(type).getDeclaredConstructors())
                .filter(each -> each.getParameterCount() == arguments.length).findFirst().orElseThrow();
        constructor.setAccessible(true);
        return constructor.newInstance(arguments);
    }

    private static Object call(Object target, String name, Object... arguments) throws Exception {
        Method method = Stream.of(target.getClass().getDeclaredMethods())
                .filter(each -> each.getName().equals(name) && each.getParameterCount() == arguments.length)
                .findFirst().orElseThrow();
        method.setAccessible(true);
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw new AssertionError(name + " failed", e.getCause());
        }
    }
}
