package moldau.trials.mirrors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import moldau.cli.Main;
import moldau.cli.terminal.Terminal;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.message.CreateAclsRequest;
import moldau.wire.message.CreateAclsResponse;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/// One cluster of a mirror, as a user reaches it.
record MirrorSide(String address, Map<String, String> security) {
    private static final long PATIENCE_NANOS = 180_000_000_000L;

    MirrorSide(String address) {
        this(address, Map.of());
    }

    /// What a command printed on both streams.
    record Printed(int exit, String text) {
        String orFail() {
            assertEquals(0, exit, text);
            return text;
        }
    }

    /// Runs `moldau WORDS` against this cluster.
    Printed moldau(String... words) {
        var all = new ArrayList<>(List.of(words));
        all.addAll(List.of("-b", address));
        security.forEach((key, value) -> all.addAll(List.of("-X", key + '=' + value)));
        return run(all);
    }

    /// Runs a command that needs no cluster.
    static Printed run(List<String> all) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int exit = Main.run(new Terminal(InputStream.nullInputStream(), out, out, Map.of(), false, false, false), all);
        return new Printed(exit, bytes.toString(StandardCharsets.UTF_8));
    }

    /// Waits until the status of the mirrors has `text`, and returns the status.
    String awaitStatus(String text) throws Exception {
        var last = new AtomicReference<String>();
        await(() -> text + " in\n" + last, () -> last.updateAndGet(
                _ -> moldau("mirror", "status", "--partitions").text().replaceAll(" +", " ")).contains(text));
        return last.get();
    }

    static void await(Supplier<String> what, Callable<Boolean> condition) throws Exception {
        for (long began = System.nanoTime(); !condition.call(); TimeUnit.MILLISECONDS.sleep(100)) {
            assertTrue(System.nanoTime() - began < PATIENCE_NANOS, () -> "waited in vain for " + what.get());
        }
    }

    Map<String, Object> settings(String... pairs) {
        var all = new HashMap<String, Object>(security);
        all.put("bootstrap.servers", address);
        for (int i = 0; i < pairs.length; i += 2) all.put(pairs[i], pairs[i + 1]);
        return all;
    }

    Admin admin() {
        return Admin.create(settings());
    }

    KafkaProducer<String, String> producer(String... pairs) {
        return new KafkaProducer<>(settings(pairs), new StringSerializer(), new StringSerializer());
    }

    KafkaConsumer<String, String> consumer(String... pairs) {
        return new KafkaConsumer<>(settings(pairs), new StringDeserializer(), new StringDeserializer());
    }

    void write(String topic, int count, String value) throws Exception {
        try (var producer = producer()) {
            for (int i = 0; i < count; i++) producer.send(new ProducerRecord<>(topic, 0, "k" + i, value)).get();
        }
    }

    /// Returns an ACL for reading, by the protocol's codes.
    static CreateAclsRequest.Creation acl(int type, String name, int pattern, String user, int permission) {
        return new CreateAclsRequest.Creation(
                (byte) type, name, (byte) pattern, "User:" + user, "*", (byte) 3, (byte) permission);
    }

    void grant(CreateAclsRequest.Creation... acls) {
        try (var admin = ClusterAdmin.open(Map.of("bootstrap.servers", address))) {
            admin.links().askAny(new CreateAclsRequest(List.of(acls)), CreateAclsResponse.class);
        }
    }

    /// Returns the committed records of a topic, ordered by partition and offset.
    List<ConsumerRecord<String, String>> records(String topic) throws Exception {
        var all = new ArrayList<ConsumerRecord<String, String>>();
        try (var consumer = consumer("isolation.level", "read_committed", "auto.offset.reset", "earliest",
                "fetch.max.wait.ms", "50", "allow.auto.create.topics", "false")) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(each -> new TopicPartition(topic, each.partition())).toList();
            consumer.assign(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            for (long began = System.nanoTime();
                    partitions.stream().anyMatch(each -> consumer.position(each) < ends.get(each)); ) {
                consumer.poll(Duration.ofMillis(50)).forEach(all::add);
                assertTrue(System.nanoTime() - began < PATIENCE_NANOS, "the end of " + topic + " was not reached");
            }
        }
        all.sort(Comparator.comparing(ConsumerRecord<String, String>::partition).thenComparing(ConsumerRecord::offset));
        return all;
    }

    /// As [#records], as text with all that a mirror must keep.
    List<String> lines(String topic) throws Exception {
        return records(topic).stream().map(each -> each.partition() + "@" + each.offset() + ' ' + each.timestamp() + ' '
                + each.key() + '=' + each.value()).toList();
    }
}
