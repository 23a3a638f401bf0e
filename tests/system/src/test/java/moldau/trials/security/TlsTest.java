package moldau.trials.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.SSLEngine;
import moldau.base.Endpoint;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Settings;
import moldau.base.tls.Authority.Spec;
import moldau.base.tls.TlsEngines;
import moldau.base.tls.TlsIdentity;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Received;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.common.security.auth.SslEngineFactory;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeProcess;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node that speaks TLS on all its listeners, the controller's too, with Apache Kafka's client and ours.
@Tag("long")
class TlsTest {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    /// Larger than many records of TLS, and read from a file.
    private static final byte[] LARGE = new byte[900_000];

    @TempDir
    static Path home;

    private static Pems pems;
    private static NodeProcess node;
    private static String bootstrap;

    @BeforeAll
    static void start() {
        for (int i = 0; i < LARGE.length; i++) LARGE[i] = (byte) (i * 31 >>> 3);
        pems = Pems.in(home, "Test CA");
        int port = FreePort.next();
        int controllers = FreePort.next();
        bootstrap = "127.0.0.1:" + port;
        var lines = new ArrayList<>(List.of(
                "listeners=SSL://" + bootstrap + ",CONTROLLER://127.0.0.1:" + controllers,
                "controller.quorum.bootstrap.servers=127.0.0.1:" + controllers,
                "listener.security.protocol.map=CONTROLLER:SSL,SSL:SSL",
                "security.inter.broker.protocol=SSL"));
        lines.addAll(Pems.lines(pems.identity(Spec.of("CN=node", "127.0.0.1"))));
        node = NodeProcess.in(home).start(lines.toArray(String[]::new));
    }

    @AfterAll
    static void stop() {
        assertEquals(List.of(), node.latestErrors());
        node.close();
    }

    @Test
    void apachesClientAndOursReadWhatTheOtherWrote() throws Exception {
        try (var theirs = new KafkaProducer<>(theirs(pems), new ByteArraySerializer(), new ByteArraySerializer());
                var admin = Admin.create(theirs(pems))) {
            admin.createTopics(List.of(new org.apache.kafka.clients.admin.NewTopic("both", 1, (short) 1))).all().get();
            theirs.send(new ProducerRecord<>("both", "a".getBytes(UTF_8))).get();
            theirs.send(new ProducerRecord<>("both", LARGE)).get();
        }
        try (Producer ours = Producer.open(ours(pems))) {
            ours.send(Event.of("both", null, "b".getBytes(UTF_8))).get();
            ours.send(Event.of("both", null, LARGE)).get();
        }

        List<byte[]> values = List.of("a".getBytes(UTF_8), LARGE, "b".getBytes(UTF_8), LARGE);
        assertSame(values, readByTheirs("both", 4));
        assertSame(values, readByOurs("both", 4));
    }

    @Test
    void anAuthorityOfStrangersIsNotTrusted() {
        Pems strangers = Pems.in(home, "Stranger");

        try (var admin = Admin.create(theirs(strangers))) {
            var failed = assertThrows(ExecutionException.class, () -> admin.describeCluster().nodes().get());
            assertInstanceOf(SslAuthenticationException.class, failed.getCause());
        }
        try (var admin = ClusterAdmin.open(ours(strangers))) {
            var failed = assertThrows(Refused.class, admin.topics()::list);
            assertTrue(failed.getMessage().contains("its certificate was not issued by a CA in the local truststore"),
                    failed.getMessage());
        }
    }

    /// Takes its engines from what the program has put among the settings, as Spring's does.
    public static final class LentEngines implements SslEngineFactory {
        private TlsEngines engines;

        @Override
        public void configure(Map<String, ?> configs) {
            engines = (TlsEngines) configs.get("engines");
        }

        @Override
        public SSLEngine createClientSslEngine(String host, int port, String nameCheck) {
            assertEquals("https", nameCheck);
            return engines.connecting(new Endpoint(host, port));
        }

        @Override
        public SSLEngine createServerSslEngine(String host, int port) {
            return engines.accepting(new Endpoint(host, port));
        }

        @Override
        public boolean shouldBeRebuilt(Map<String, Object> next) {
            return false;
        }

        @Override
        public Set<String> reconfigurableConfigs() {
            return Set.of();
        }

        @Override
        public KeyStore keystore() {
            return null;
        }

        @Override
        public KeyStore truststore() {
            return null;
        }

        @Override
        public void close() {
        }
    }

    @Test
    void aProgramsOwnFactorySaysWhomItTrusts() throws Exception {
        TlsEngines engines = TlsIdentity.read(Settings.parse(SecuritySettings.TABLE, pems.trust()).orThrow(),
                file -> assertDoesNotThrow(() -> Files.readAllBytes(Path.of(file))),
                        TlsIdentity.ClientCertificate.NONE);
        try (var admin = moldau.client.admin.Admin.create(Map.of("bootstrap.servers", bootstrap,
                "security.protocol", "SSL", "ssl.engine.factory.class", LentEngines.class, "engines", engines))) {
            assertEquals(1, admin.describeCluster().nodes().get().size());
        }
    }

    @Test
    void aPlainClientIsToldOfInTheLog() throws IOException {
        var plain = Map.of("bootstrap.servers", bootstrap, "default.api.timeout.ms", "2000",
                "request.timeout.ms", "1000");
        try (var admin = ClusterAdmin.open(plain)) {
            assertThrows(RuntimeException.class, admin.topics()::list);
        }

        node.awaitLine("on listener SSL failed: it sent data that is not TLS");
    }

    private static Map<String, Object> theirs(Pems trusted) {
        Map<String, Object> settings = new HashMap<>(ours(trusted));
        settings.put("group.id", "theirs");
        settings.put("auto.offset.reset", "earliest");
        return settings;
    }

    private static Map<String, String> ours(Pems trusted) {
        var settings = new HashMap<>(trusted.trust());
        settings.put("bootstrap.servers", bootstrap);
        settings.put("security.protocol", "SSL");
        return settings;
    }

    private static List<byte[]> readByTheirs(String topic, int count) {
        var values = new ArrayList<byte[]>();
        try (var consumer = new KafkaConsumer<>(
                theirs(pems), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(topic));
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            while (values.size() < count && System.nanoTime() < deadline) {
                consumer.poll(POLL).forEach(each -> values.add(each.value()));
            }
        }
        return values;
    }

    private static List<byte[]> readByOurs(String topic, int count) {
        var values = new ArrayList<byte[]>();
        try (Consumer consumer = Consumer.open(ours(pems))) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            consumer.seekToBeginning(List.of(new TopicPartition(topic, 0)));
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            while (values.size() < count && System.nanoTime() < deadline) {
                for (Received each : consumer.poll(POLL)) values.add(each.value());
            }
        }
        return values;
    }

    private static void assertSame(List<byte[]> expected, List<byte[]> actual) {
        assertEquals(expected.size(), actual.size());
        for (int i = 0; i < expected.size(); i++) assertArrayEquals(expected.get(i), actual.get(i));
    }
}
