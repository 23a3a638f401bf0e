package moldau.trials.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import moldau.base.tls.Authority;
import moldau.base.tls.Authority.Spec;
import moldau.client.Refused;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.trials.kit.Await;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.TestNode;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Certificates of all nodes are renewed while records are written and read, and then the user goes on with another
/// password: no record is lost, refused or doubled.
@Timeout(value = 180, unit = TimeUnit.SECONDS)
@Tag("long")
class RenewalTest {
    private static final String JAAS = "org.apache.kafka.common.security.scram.ScramLoginModule required ";
    private static final int NODES = 2;

    private final Authority authority = new Authority("CN=Renewing CA");
    private final AtomicBoolean goesOn = new AtomicBoolean(true);

    @TempDir
    Path home;

    @Test
    void nothingIsLostWhileKeysAndPasswordsChange() throws Exception {
        int port = FreePort.next();
        for (int id = 0; id <= NODES; id++) renew(id);
        try (TestNode _ = TestNode.of(controller(port));
                TestNode one = TestNode.of(broker(1, port));
                TestNode two = TestNode.of(broker(2, port));
                Admin admin = Admin.create(inside(one))) {
            admin.createTopics(List.of(new NewTopic("kept", Map.of(0, List.of(1, 2)))
                    .configs(Map.of("min.insync.replicas", "2")))).all().get();
            NewLeaders.await(admin, "kept", 1);
            password(admin, "first", one, two);

            var before = writer(client(one, "first"));
            var read = new ArrayList<Integer>();
            Thread reading = Thread.ofVirtual().start(() -> read(client(one, "first"), read));
            while (reading.isAlive() && !before.isDone() && size(read) == 0) Await.pause();
            List<BigInteger> old = List.of(serial(one), serial(two));
            for (int id = 0; id <= NODES; id++) renew(id);
            while (serial(one).equals(old.getFirst()) || serial(two).equals(old.getLast())) Await.pause();
            int atRenewal = size(read);
            while (reading.isAlive() && !before.isDone() && size(read) < atRenewal + 200) Await.pause();
            // A new password ends the connections of the old one, so its clients finish first.
            goesOn.set(false);
            int sentBefore = before.get();
            while (reading.isAlive() && size(read) < sentBefore) Await.pause();
            reading.interrupt();
            reading.join();
            assertEquals(sentBefore, size(read));

            password(admin, "second", one, two);
            goesOn.set(true);
            read.clear();
            reading = Thread.ofVirtual().start(() -> read(client(one, "second"), read));
            assertThrows(Refused.class, () -> ask(one, "first"));
            var after = writer(client(one, "second"));
            TimeUnit.SECONDS.sleep(2);
            goesOn.set(false);

            int sent = sentBefore + after.get();
            try (var consumer = consumer(client(two, "second"))) {
                long end = consumer.endOffsets(List.of(new TopicPartition("kept", 0))).values().iterator().next();
                assertEquals(sent, end);
            }
            while (reading.isAlive() && size(read) < sent) Await.pause();
            reading.interrupt();
            assertEquals(sent, size(read));
            assertEquals(2, admin.describeTopics(List.of("kept")).topicNameValues().get("kept").get()
                    .partitions().getFirst().isr().size());
        }
    }

    private static int size(List<Integer> read) {
        synchronized (read) {
            return read.size();
        }
    }

    /// Writes until it is enough; every record must have been acknowledged at an offset of its own.
    private Future<Integer> writer(Map<String, Object> client) {
        var done = new CompletableFuture<Integer>();
        Thread.ofVirtual().start(() -> {
            var sent = new ArrayList<Future<RecordMetadata>>();
            try (var producer = new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer())) {
                while (goesOn.get()) {
                    byte[] value = ByteBuffer.allocate(4).putInt(sent.size()).array();
                    sent.add(producer.send(new ProducerRecord<>("kept", 0, null, value)));
                    TimeUnit.MILLISECONDS.sleep(5);
                }
                long offset = -1;
                for (var each : sent) {
                    long next = each.get().offset();
                    if (next <= offset) throw new AssertionError("offset " + next + " after " + offset);
                    offset = next;
                }
                done.complete(sent.size());
            } catch (Exception | AssertionError e) {
                done.completeExceptionally(e);
            }
        });
        return done;
    }

    private static KafkaConsumer<byte[], byte[]> consumer(Map<String, Object> client) {
        return new KafkaConsumer<>(client, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private static void read(Map<String, Object> client, List<Integer> read) {
        try (var consumer = consumer(client)) {
            consumer.assign(List.of(new TopicPartition("kept", 0)));
            consumer.seekToBeginning(consumer.assignment());
            while (!Thread.currentThread().isInterrupted()) {
                var records = consumer.poll(Duration.ofMillis(200));
                synchronized (read) {
                    records.forEach(each -> read.add(ByteBuffer.wrap(each.value()).getInt()));
                }
            }
        } catch (InterruptException end) {
            // All was read.
        }
    }

    /// Only the broker that was asked knows of it with the answer, so all are waited for.
    private void password(Admin admin, String password, TestNode... brokers) throws Exception {
        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("alice",
                new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), password))).all().get();
        for (TestNode each : brokers) while (!comesIn(each, password)) Await.pause();
    }

    private boolean comesIn(TestNode node, String password) {
        try {
            ask(node, password);
            return true;
        } catch (Refused notYet) {
            return false;
        }
    }

    private void ask(TestNode node, String password) {
        var settings = new HashMap<String, String>();
        client(node, password).forEach((key, value) -> settings.put(key, value.toString()));
        try (var admin = ClusterAdmin.open(settings)) {
            admin.topics().list();
        }
    }

    /// Of the certificate that newcomers are shown.
    private static BigInteger serial(TestNode node) throws Exception {
        String at = node.bootstrap("OUT");
        try (var socket = Handshake.at(Integer.parseInt(at.substring(at.indexOf(':') + 1)))) {
            return ((X509Certificate) socket.getSession().getPeerCertificates()[0])
                    .getSerialNumber();
        }
    }

    /// In one step, as tools that renew do.
    private void renew(int id) throws IOException {
        Path next = Files.writeString(home.resolve("next.pem"),
                authority.issue(Spec.of("CN=node", "127.0.0.1")).bothPem());
        Files.move(next, home.resolve(id + ".pem"), StandardCopyOption.REPLACE_EXISTING);
    }

    private Map<String, Object> client(TestNode node, String password) {
        return new HashMap<>(Map.of("bootstrap.servers", node.bootstrap("OUT"), "security.protocol", "SASL_SSL",
                "ssl.truststore.type", "PEM", "ssl.truststore.certificates", authority.pem(), "acks", "all",
                "sasl.mechanism", "SCRAM-SHA-512",
                "sasl.jaas.config", JAAS + "username=\"alice\" password=\"" + password + "\";"));
    }

    private Map<String, Object> inside(TestNode node) {
        return new HashMap<>(Map.of("bootstrap.servers", node.bootstrap("IN"), "security.protocol", "SSL",
                "ssl.truststore.type", "PEM", "ssl.truststore.certificates", authority.pem(),
                "ssl.keystore.type", "PEM", "ssl.keystore.location", home.resolve("0.pem").toString()));
    }

    private Map<String, String> controller(int port) {
        var settings = new HashMap<>(node(0, port));
        settings.putAll(Map.of("process.roles", "controller", "listeners", "CONTROLLER://127.0.0.1:" + port,
                "listener.name.controller.ssl.client.auth", "required"));
        return settings;
    }

    private Map<String, String> broker(int id, int port) {
        var settings = new HashMap<>(node(id, port));
        settings.putAll(Map.of("process.roles", "broker", "inter.broker.listener.name", "IN",
                "listeners", "IN://127.0.0.1:" + FreePort.next() + ",OUT://127.0.0.1:" + FreePort.next(),
                "sasl.enabled.mechanisms", "SCRAM-SHA-512", "listener.name.in.ssl.client.auth", "required"));
        return settings;
    }

    private Map<String, String> node(int id, int port) {
        return Map.of("node.id", "" + id, "controller.quorum.voters", "0@127.0.0.1:" + port,
                "controller.listener.names", "CONTROLLER",
                "listener.security.protocol.map", "IN:SSL,OUT:SASL_SSL,CONTROLLER:SSL",
                "log.dirs", home.resolve("data" + id).toString(),
                "ssl.keystore.type", "PEM", "ssl.keystore.location", home.resolve(id + ".pem").toString(),
                "ssl.truststore.type", "PEM", "ssl.truststore.certificates", authority.pem());
    }
}
