package moldau.swap.trials;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Partitioner;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyConfig;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyProcessorSupplier;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.ProcessorWrapper;
import org.apache.kafka.streams.processor.api.WrappedFixedKeyProcessorSupplier;
import org.apache.kafka.streams.processor.api.WrappedProcessorSupplier;

/// A program that knows nothing of Moldau and is compiled against Apache's jars. It prints what it finds.
public final class KafkaProgram {
    private static final String TEXTS = "org.apache.kafka.common.serialization.String";

    private final Properties settings = new Properties();

    private KafkaProgram(String servers, Path scratch) {
        settings.putAll(Map.of("bootstrap.servers", servers, "state.dir", scratch.toString(),
                "key.serializer", TEXTS + "Serializer", "value.serializer", TEXTS + "Serializer",
                "key.deserializer", TEXTS + "Deserializer", "value.deserializer", TEXTS + "Deserializer",
                "default.key.serde", Serdes.StringSerde.class, "default.value.serde", Serdes.StringSerde.class));
    }

    public static void main(String[] arguments) throws Throwable {
        var program = new KafkaProgram(arguments[0], Path.of(arguments[1]));
        program.createTopics();
        program.produce();
        System.out.println("words " + program.consume("words", 3));
        program.callAsForKafka3();
        program.stream();
        program.testDrive();
        System.out.println("providers " + ServiceLoader.load(ConfigProvider.class).stream()
                .map(each -> each.get().getClass().getSimpleName()).sorted().toList());
        System.out.println("for Quarkus " + (Consumer.class.getResource("/META-INF/beans.xml") != null));
        System.out.println("insides " + InsideCalls.answers(Path.of(arguments[1])));
    }

    private Properties with(Map<String, Object> more) {
        var all = (Properties) settings.clone();
        all.putAll(more);
        return all;
    }

    private void createTopics() throws Exception {
        try (Admin admin = Admin.create(settings)) {
            admin.createTopics(List.of(new NewTopic("words", 2, (short) 1), new NewTopic("counts", 1, (short) 1)))
                    .all().get();
            System.out.println("topics " + admin.listTopics().names().get().stream().sorted().toList());
        }
    }

    private void produce() {
        try (var producer = new KafkaProducer<String, String>(with(Map.of("transactional.id", "writer",
                "compression.type", "lz4", "partitioner.class", ByHash.class.getName())))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("words", "elbe", "taken back"));
            producer.flush();
            producer.abortTransaction();
            producer.beginTransaction();
            for (String key : List.of("elbe", "moldau", "eger")) producer.send(new ProducerRecord<>("words", key, "x"));
            producer.commitTransaction();
        }
    }

    private Map<String, String> consume(String topic, int keys) {
        var read = new TreeMap<String, String>();
        try (var consumer = new KafkaConsumer<String, String>(with(Map.of("group.id", "reader-of-" + topic,
                "auto.offset.reset", "earliest", "isolation.level", "read_committed", "partition.assignment.strategy",
                "org.apache.kafka.clients.consumer.RoundRobinAssignor")))) {
            consumer.subscribe(List.of(topic));
            while (read.size() < keys) {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(each -> read.merge(each.key(), each.value(), String::concat));
            }
            consumer.commitSync();
        }
        return read;
    }

    /// As Beam and Spark do. The methods are looked up as the JVM would link them, since no compiler sees them.
    private void callAsForKafka3() throws Throwable {
        MethodHandle poll = MethodHandles.lookup().findVirtual(Consumer.class, "poll",
                MethodType.methodType(ConsumerRecords.class, long.class));
        MethodHandle committed = MethodHandles.lookup().findVirtual(Consumer.class, "committed",
                MethodType.methodType(OffsetAndMetadata.class, TopicPartition.class));
        MethodHandle sendOffsets = MethodHandles.lookup().findVirtual(Producer.class, "sendOffsetsToTransaction",
                MethodType.methodType(void.class, Map.class, String.class));
        try (var consumer = new KafkaConsumer<>(with(Map.of("group.id", "old", "enable.auto.commit", false)));
                var producer = new KafkaProducer<>(with(Map.of("transactional.id", "old")))) {
            consumer.subscribe(List.of("words"));
            poll.invoke(consumer, 0L);
            int assigned = consumer.assignment().size();
            var first = new TopicPartition("words", 0);
            Object before = committed.invoke(consumer, first);
            producer.initTransactions();
            producer.beginTransaction();
            sendOffsets.invoke(producer, Map.of(first, new OffsetAndMetadata(1)), "old");
            producer.commitTransaction();
            System.out.println("old " + assigned + " " + before + " "
                    + ((OffsetAndMetadata) committed.invoke(consumer, first)).offset());
        }
    }

    private Properties streamsSettings(String name) {
        return with(Map.of("application.id", name, "consumer.isolation.level", "read_committed",
                "statestore.cache.max.bytes", 0, "processor.wrapper.class",
                Unwrapping.class.getName(), "processing.exception.handler",
                "org.apache.kafka.streams.errors.LogAndFailProcessingExceptionHandler"));
    }

    private static Topology counting(Properties settings) {
        var builder = new StreamsBuilder(new TopologyConfig(new StreamsConfig(settings)));
        builder.<String, String>stream("words").filter((_, value) -> value != null).groupByKey().count().toStream()
                .processValues(Spelling::new).to("counts");
        return builder.build();
    }

    private void stream() {
        Properties all = streamsSettings("counter");
        try (var streams = new KafkaStreams(counting(all), all)) {
            streams.start();
            System.out.println("counts " + consume("counts", 3));
        }
    }

    private void testDrive() {
        Properties all = streamsSettings("driven");
        var texts = Serdes.String();
        try (var driver = new TopologyTestDriver(counting(all), all)) {
            var words = driver.createInputTopic("words", texts.serializer(), texts.serializer());
            var counts = driver.createOutputTopic("counts", texts.deserializer(), texts.deserializer());
            for (String key : List.of("elbe", "eger", "elbe")) words.pipeInput(key, "x");
            System.out.println("driven " + counts.readValuesToList());
        }
    }

    private static final class Spelling extends ContextualFixedKeyProcessor<String, Long, String> {
        @Override
        public void process(FixedKeyRecord<String, Long> record) {
            context().forward(record.withValue("#" + record.value()));
        }
    }

    /// Calls `get()` of the library's own suppliers, and gives it lambdas: both link by the erased type.
    public static final class Unwrapping implements ProcessorWrapper {
        @Override
        public <K, V, L, W> WrappedProcessorSupplier<K, V, L, W> wrapProcessorSupplier(String name,
                ProcessorSupplier<K, V, L, W> supplier) {
            supplier.get();
            return ProcessorWrapper.asWrapped(supplier);
        }

        @Override
        public <K, V, W> WrappedFixedKeyProcessorSupplier<K, V, W> wrapFixedKeyProcessorSupplier(String name,
                FixedKeyProcessorSupplier<K, V, W> supplier) {
            return () -> supplier.get();
        }
    }

    /// What many partitioners are made of.
    public static final class ByHash implements Partitioner {
        @Override
        public int partition(String topic, Object key, byte[] keyBytes, Object value, byte[] bytes, Cluster cluster) {
            return Utils.toPositive(Utils.murmur2(keyBytes)) % cluster.partitionCountForTopic(topic);
        }

        @Override
        public void configure(Map<String, ?> settings) {
        }

        @Override
        public void close() {
        }
    }
}
