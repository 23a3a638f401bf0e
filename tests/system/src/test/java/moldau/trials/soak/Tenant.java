package moldau.trials.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/// A team that uses a node for a short while and leaves. Its user, topics, groups, client ids and transactional id
/// have names that never come again, so whatever the node keeps by such a name shows as growth.
final class Tenant {
    private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");
    private static final int RECORDS = 200;
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /// The ports of a node on loopback, and the clients that all tenants share.
    record Site(Admin admin, HttpClient http, int saslPort, int restPort, int consolePort) {}

    private final Site site;
    private final int number;
    /// Of its user, of its tiered topic and of its share group.
    private final String name;
    private final String compacted;

    Tenant(Site site, int number) {
        this.site = site;
        this.number = number;
        this.name = "tenant-" + number;
        this.compacted = name + "-keys";
    }

    /// Uses every kind of client once, and checks what each one gets.
    void work() throws Exception {
        arrive();
        produce();
        consume("classic");
        consume("consumer");
        takeFromQueue();
        useRestProxy();
        useConsole();
    }

    private void arrive() throws Exception {
        site.admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                name, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "secret"))).all().get();
        configureShareGroup(AlterConfigOp.OpType.SET);
        site.admin.createTopics(List.of(
                new NewTopic(name, 2, (short) 1).configs(
                        Map.of("remote.storage.enable", "true", "local.retention.ms", "1", "segment.ms", "1000")),
                new NewTopic(compacted, 1, (short) 1).configs(Map.of("cleanup.policy", "compact",
                        "segment.ms", "1000", "min.cleanable.dirty.ratio", "0.01")))).all().get();
    }

    private void configureShareGroup(AlterConfigOp.OpType how) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), how);
        site.admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, name), List.of(change)))
                .all().get();
    }

    private Map<String, Object> settings(String client, Map<String, String> more) {
        var all = new HashMap<String, Object>(more);
        all.putAll(Map.of("bootstrap.servers", "127.0.0.1:" + site.saslPort, "client.id", name + "-" + client,
                "security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "SCRAM-SHA-256", "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + name
                        + "\" password=\"secret\";"));
        return all;
    }

    /// One transaction commits, and the others abort until the first segment is only in remote storage.
    private void produce() throws Exception {
        var more = Map.of("transactional.id", name, "compression.type", CODECS.get(number % CODECS.size()));
        try (var producer =
                new KafkaProducer<>(settings("producer", more), new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>(name, i % 2, "key", "{\"n\":" + i + "}"));
                producer.send(new ProducerRecord<>(compacted, "key-" + i % 10, "value"));
            }
            producer.commitTransaction();
            var first = new TopicPartition(name, 0);
            await(name + " to be tiered", () -> {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(compacted, "key-0", "aborted"));
                producer.send(new ProducerRecord<>(name, 0, "key", "{}")).get();
                producer.abortTransaction();
                return site.admin.listOffsets(Map.of(first, OffsetSpec.earliestLocal())).partitionResult(first).get()
                        .offset() > 0;
            });
        }
    }

    /// Nobody deletes the group, so it has to expire.
    private void consume(String protocol) throws Exception {
        var more = Map.of("group.id", name + "-" + protocol, "group.protocol", protocol,
                "auto.offset.reset", "earliest", "isolation.level", "read_committed");
        try (var consumer =
                new KafkaConsumer<>(settings(protocol, more), new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(name));
            int[] count = {0};
            await(name + " to be read", () -> (count[0] += consumer.poll(POLL).count()) >= RECORDS);
            assertEquals(RECORDS, count[0]);
            consumer.commitSync();
        }
    }

    private void takeFromQueue() throws Exception {
        try (var worker = new KafkaShareConsumer<>(
                settings("worker", Map.of("group.id", name)), new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of(name));
            await(name + " to deliver a job", () -> !worker.poll(POLL).isEmpty());
            worker.commitSync();
        }
    }

    private void useRestProxy() throws Exception {
        String topic = "/topics/" + name;
        call(site.restPort, "POST", topic, "{'n':-1}");
        assertTrue(call(site.restPort, "GET", topic + "/records?limit=5&timeout=10000", "").contains("\"key\""));
        // This worker never acknowledges, and this reader of events hangs up.
        await(name + " to deliver a job over HTTP",
                () -> call(site.restPort, "POST", "/queues/" + name + "/take?topic=" + name, "").contains("receipt"));
        await(name + " to send events", () -> hangUpOn(topic + "/events?offset=earliest"));
        String group = "/consumers/" + name + "-rest";
        String instance = group + "/instances/" + name;
        call(site.restPort, "POST", group, "{'name':'" + name + "','format':'binary','auto.offset.reset':'earliest'}");
        call(site.restPort, "POST", instance + "/subscription", "{'topics':['" + name + "']}");
        await(name + " to be read over HTTP",
                () -> call(site.restPort, "GET", instance + "/records", "").contains("offset"));
        call(site.restPort, "DELETE", instance, "");
    }

    /// Returns false if the node was too busy to begin the response.
    private boolean hangUpOn(String path) throws IOException {
        try (var socket = new Socket("127.0.0.1", site.restPort)) {
            socket.getOutputStream().write(("GET " + path + " HTTP/1.1\r\nHost: 127.0.0.1:" + site.restPort
                    + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            String status = new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII);
            if (status.equals("HTTP/1.1 503")) return false;
            assertEquals("HTTP/1.1 200", status);
            return true;
        }
    }

    private void useConsole() throws Exception {
        // A registry keeps every schema for good, so all tenants register the same one.
        call(site.consolePort, "POST", "/subjects/shared/versions", "{'schema':'\\'string\\''}");
        for (String path : List.of("/metrics", "/health", "/api/summary", "/api/topics", "/api/groups", "/api/balance",
                "/api/backups", "/api/topics/" + name + "/records", "/api/groups/" + name + "-classic")) {
            call(site.consolePort, "GET", path, "");
        }
    }

    /// A node that is busy may ask for a retry.
    ///
    /// @param body JSON, with `'` for `"`
    private String call(int port, String method, String path, String body) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).timeout(PATIENCE)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"'))).build();
        String[] answer = {null};
        await(method + " " + path, () -> {
            HttpResponse<String> response = site.http.send(request, BodyHandlers.ofString());
            answer[0] = response.body();
            if (response.statusCode() == 503 || response.statusCode() == 429) return false;
            if (response.statusCode() / 100 == 2) return true;
            throw new IOException(method + " " + path + ": " + response.statusCode() + " " + response.body());
        });
        return answer[0];
    }

    /// Deletes what does not expire by itself.
    void leave() throws Exception {
        await("the members of " + name + " to leave",
                () -> site.admin.describeShareGroups(List.of(name)).all().get().get(name).members().isEmpty());
        site.admin.deleteShareGroups(List.of(name)).all().get();
        configureShareGroup(AlterConfigOp.OpType.DELETE);
        site.admin.deleteTopics(List.of(name, compacted)).all().get();
        site.admin.alterUserScramCredentials(
                List.of(new UserScramCredentialDeletion(name, ScramMechanism.SCRAM_SHA_256))).all().get();
    }

    static void await(String what, Callable<Boolean> condition) throws Exception {
        long beganNanos = System.nanoTime();
        while (!condition.call()) {
            assertTrue(System.nanoTime() - beganNanos < PATIENCE.toNanos(), "waited in vain for " + what);
            Thread.sleep(POLL);
        }
    }
}
