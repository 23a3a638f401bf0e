import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import moldau.test.Moldau;
import moldau.test.spring.EmbeddedMoldauBroker;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.test.KafkaClusterTestKit;
import org.apache.kafka.common.test.TestKitNodes;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;

/// Times one small test, again and again, with an embedded broker of one make.
/// docs/reference/benchmarks/features.md has the command.
/// A process measures one make, so that its first start is a cold one.
void main(String[] words) throws Exception {
    Callable<Running> make = switch (words.length == 0 ? "" : words[0]) {
        case "moldau" -> this::moldau;
        case "moldau-spring" -> () -> spring(new EmbeddedMoldauBroker(1, 1, "orders"));
        case "apache" -> this::apache;
        case "spring" -> () -> spring(new EmbeddedKafkaKraftBroker(1, 1, "orders").brokerProperties(SMALL));
        default -> throw new IllegalArgumentException("usage: moldau | moldau-spring | apache | spring [ROUNDS]");
    };
    var starts = new ArrayList<Long>();
    var tests = new ArrayList<Long>();
    for (int i = words.length > 1 ? Integer.parseInt(words[1]) : 20; i > 0; i--) {
        long began = System.nanoTime();
        Running broker = make.call();
        try (var _ = broker.stop()) {
            starts.add(System.nanoTime() - began);
            sendAndReceive(broker.address());
        }
        tests.add(System.nanoTime() - began);
    }
    System.out.printf("%s: first start %d ms; median start %d ms, median test %d ms%n", words[0],
            starts.getFirst() / 1_000_000, medianMs(starts), medianMs(tests));
    System.exit(0);
}

/// What a node of ours has by default, and makes Apache's quicker too.
static final Map<String, String> SMALL = Map.of("offsets.topic.num.partitions", "1",
        "offsets.topic.replication.factor", "1", "group.initial.rebalance.delay.ms", "0");

/// A broker that has the topic `orders`.
record Running(String address, AutoCloseable stop) {}

Running moldau() {
    var node = Moldau.builder().topic("orders", 1).start();
    return new Running(node.bootstrapServers(), node);
}

Running spring(EmbeddedKafkaBroker broker) {
    broker.afterPropertiesSet();
    return new Running(broker.getBrokersAsString(), broker::destroy);
}

Running apache() throws Exception {
    var builder = new KafkaClusterTestKit.Builder(
            new TestKitNodes.Builder().setCombined(true).setNumBrokerNodes(1).setNumControllerNodes(1).build());
    SMALL.forEach(builder::setConfigProp);
    KafkaClusterTestKit kit = builder.build();
    kit.format();
    kit.startup();
    kit.waitForReadyBrokers();
    try (var admin = Admin.create(Map.<String, Object>of("bootstrap.servers", kit.bootstrapServers()))) {
        admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
    }
    return new Running(kit.bootstrapServers(), kit);
}

void sendAndReceive(String address) throws Exception {
    Map<String, Object> reading = Map.of("bootstrap.servers", address, "group.id", "g", "auto.offset.reset",
            "earliest");
    try (var producer = new KafkaProducer<>(Map.of("bootstrap.servers", address), new StringSerializer(),
            new StringSerializer());
            var consumer = new KafkaConsumer<>(reading, new StringDeserializer(), new StringDeserializer())) {
        producer.send(new ProducerRecord<>("orders", "one")).get();
        consumer.subscribe(List.of("orders"));
        if (consumer.poll(Duration.ofSeconds(60)).count() != 1) throw new AssertionError("the record did not come");
    }
}

long medianMs(List<Long> nanos) {
    return nanos.stream().sorted().toList().get(nanos.size() / 2) / 1_000_000;
}
