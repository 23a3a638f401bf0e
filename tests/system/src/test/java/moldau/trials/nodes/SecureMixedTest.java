package moldau.trials.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import moldau.base.tls.Authority;
import moldau.base.tls.Authority.Spec;
import moldau.broker.metadata.Format;
import moldau.trials.kit.Await;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeProcess;
import moldau.trials.kit.NodeProcess.Make;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// One of our brokers and one of Apache Kafka's, which come to the controller by certificates and to each other by
/// passwords under TLS.
@Timeout(value = 360, unit = TimeUnit.SECONDS)
@Tag("long")
@Tag("slow")
@Tag("mixed")
class SecureMixedTest {
    private static final String JAAS = "org.apache.kafka.common.security.";

    @TempDir
    Path home;

    private final Authority authority = new Authority("CN=Mixed CA");

    @Test
    void underOurController() throws Exception {
        copiesAndUsersAreShared(Make.MOLDAU);
    }

    @Test
    void underApachesController() throws Exception {
        copiesAndUsersAreShared(Make.APACHE);
    }

    private void copiesAndUsersAreShared(Make make) throws Exception {
        int port = FreePort.next();
        NodeProcess controller = NodeProcess.controller(make, 100, port, home.resolve("controller"));
        identity("controller").forEach(controller::with);
        controller.with("listener.security.protocol.map", "CONTROLLER:SSL").with("ssl.client.auth", "required");
        try (controller;
                NodeProcess ours = broker(Make.MOLDAU, 1, port);
                NodeProcess theirs = broker(Make.APACHE, 2, port)) {
            controller.start();
            ours.start();
            theirs.start();
            try (Admin admin = Admin.create(client(ours, "PLAIN", "plain.Plain", "node"))) {
                while (admin.describeCluster().nodes().get().size() < 2) Await.pause();
                // Each leads one partition, and the other copies it.
                var topic = new NewTopic("mixed", Map.of(0, List.of(1, 2), 1, List.of(2, 1)))
                        .configs(Map.of("min.insync.replicas", "2"));
                admin.createTopics(List.of(topic)).all().get();
                admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("alice",
                        new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), "secret"))).all().get();
            }
            // A producer gives up at a broker that has not heard of its user yet.
            for (NodeProcess each : List.of(ours, theirs)) while (!letsAliceIn(each)) Await.pause();
            for (NodeProcess each : List.of(ours, theirs)) {
                var settings = client(each, "SCRAM-SHA-512", "scram.Scram", "alice");
                try (var producer = new KafkaProducer<>(
                        settings, new ByteArraySerializer(), new ByteArraySerializer())) {
                    for (int partition = 0; partition < 2; partition++) {
                        var sent = producer.send(new ProducerRecord<>("mixed", partition, null, "x".getBytes(UTF_8)));
                        assertEquals(partition, sent.get().partition());
                    }
                }
            }
        }
    }

    private boolean letsAliceIn(NodeProcess broker) throws Exception {
        try (Admin admin = Admin.create(client(broker, "SCRAM-SHA-512", "scram.Scram", "alice"))) {
            admin.describeCluster().nodes().get();
            return true;
        } catch (ExecutionException refused) {
            if (refused.getCause() instanceof SaslAuthenticationException) return false;
            throw refused;
        }
    }

    /// Controllers log in to each other by PLAIN, for there is no metadata before they agree; brokers by SCRAM, and
    /// clients by certificates.
    @Test
    void threeVotersOfBothMakesWithPasswordsOfTheirOwn() throws Exception {
        int[][] ports = new int[3][];
        for (int i = 0; i < 3; i++) ports[i] = new int[] {FreePort.next(), FreePort.next()};
        String voters = "1@127.0.0.1:" + ports[0][1] + ",2@127.0.0.1:" + ports[1][1] + ",3@127.0.0.1:" + ports[2][1];
        Make[] makes = {Make.MOLDAU, Make.APACHE, Make.MOLDAU};
        var members = new ArrayList<NodeProcess>();
        try {
            for (int i = 0; i < 3; i++) members.add(voter(makes[i], i + 1, ports[i], voters));
            members.forEach(NodeProcess::launch);
            members.forEach(NodeProcess::awaitStarted);
            Map<String, Object> first = byCertificate(members.getFirst());
            try (Admin admin = Admin.create(first)) {
                while (admin.describeCluster().nodes().get().size() < 3) Await.pause();
                var topic = new NewTopic("mixed", Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1)))
                        .configs(Map.of("min.insync.replicas", "3"));
                admin.createTopics(List.of(topic)).all().get();
            }
            for (NodeProcess each : members) {
                try (var producer = new KafkaProducer<>(
                        byCertificate(each), new ByteArraySerializer(), new ByteArraySerializer())) {
                    for (int partition = 0; partition < 2; partition++) {
                        producer.send(new ProducerRecord<>("mixed", partition, null, "x".getBytes(UTF_8))).get();
                    }
                }
            }
            for (NodeProcess each : members) assertEquals(6, read(byCertificate(each)));
            try (Admin admin = Admin.create(first)) {
                admin.describeTopics(List.of("mixed")).topicNameValues().get("mixed").get().partitions()
                        .forEach(each -> assertEquals(3, each.isr().size()));
            }
        } finally {
            members.forEach(NodeProcess::close);
        }
    }

    private static int read(Map<String, Object> client) {
        int count = 0;
        try (var consumer = new KafkaConsumer<>(client, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            var both = List.of(new TopicPartition("mixed", 0), new TopicPartition("mixed", 1));
            consumer.assign(both);
            consumer.seekToBeginning(both);
            long expected = consumer.endOffsets(both).values().stream().mapToLong(Long::longValue).sum();
            while (count < expected) count += consumer.poll(Duration.ofMillis(200)).count();
        }
        return count;
    }

    private NodeProcess voter(Make make, int id, int[] ports, String voters) throws IOException {
        int clients = FreePort.next();
        var more = new HashMap<>(identity("voter" + id));
        more.putAll(Map.of(
                "listeners", "CLIENTS://127.0.0.1:" + ports[0] + ",BROKERS://127.0.0.1:" + clients
                        + ",CONTROLLER://127.0.0.1:" + ports[1],
                "listener.security.protocol.map", "CLIENTS:SSL,BROKERS:SASL_SSL,CONTROLLER:SASL_SSL",
                "inter.broker.listener.name", "BROKERS", "controller.quorum.voters", voters,
                "listener.name.clients.ssl.client.auth", "required"));
        more.putAll(Map.of(
                "sasl.mechanism.inter.broker.protocol", "SCRAM-SHA-512", "sasl.mechanism.controller.protocol", "PLAIN",
                "sasl.enabled.mechanisms", "SCRAM-SHA-512",
                "listener.name.controller.sasl.enabled.mechanisms", "PLAIN",
                "listener.name.brokers.scram-sha-512.sasl.jaas.config", JAAS + "scram.ScramLoginModule required "
                        + "username=\"node\" password=\"secret\";",
                "listener.name.controller.plain.sasl.jaas.config", JAAS + "plain.PlainLoginModule required "
                        + "username=\"voter\" password=\"of-old\" user_voter=\"of-old\";"));
        return NodeProcess.both(make, id, ports, home.resolve("voter" + id), Format.Quorum.None.FIXED, more)
                .knowing("node", "secret");
    }

    private Map<String, Object> byCertificate(NodeProcess at) throws IOException {
        var settings = new HashMap<String, Object>(identity("client"));
        settings.putAll(Map.of("bootstrap.servers", at.bootstrap(), "security.protocol", "SSL", "acks", "all"));
        return settings;
    }

    private NodeProcess broker(Make make, int id, int controllerPort) throws IOException {
        var more = new HashMap<>(identity("broker" + id));
        more.putAll(Map.of(
                "listeners", "SASL_SSL://127.0.0.1:" + FreePort.next(),
                "listener.security.protocol.map", "SASL_SSL:SASL_SSL,CONTROLLER:SSL",
                "security.inter.broker.protocol", "SASL_SSL",
                "sasl.mechanism.inter.broker.protocol", "PLAIN",
                "sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-512",
                "listener.name.sasl_ssl.plain.sasl.jaas.config", JAAS + "plain.PlainLoginModule required "
                        + "username=\"node\" password=\"secret\" user_node=\"secret\";",
                "listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config", JAAS + "scram.ScramLoginModule required;"));
        return NodeProcess.broker(make, id, "100@127.0.0.1:" + controllerPort, home.resolve("broker" + id), more);
    }

    private Map<String, String> identity(String name) throws IOException {
        Path key = home.resolve(name + ".pem");
        Files.writeString(key, authority.issue(Spec.of("CN=" + name, "127.0.0.1")).bothPem());
        var settings = new HashMap<>(trust());
        settings.putAll(Map.of("ssl.keystore.type", "PEM", "ssl.keystore.location", key.toString()));
        return settings;
    }

    private Map<String, String> trust() throws IOException {
        Path file = Files.writeString(home.resolve("ca.pem"), authority.pem());
        return Map.of("ssl.truststore.type", "PEM", "ssl.truststore.location", file.toString());
    }

    private Map<String, Object> client(NodeProcess at, String mechanism, String module, String user)
            throws IOException {
        var settings = new HashMap<String, Object>(trust());
        settings.putAll(Map.of("bootstrap.servers", at.bootstrap(), "security.protocol", "SASL_SSL", "acks", "all",
                "sasl.mechanism", mechanism, "sasl.jaas.config", JAAS + module + "LoginModule required username=\""
                        + user + "\" password=\"secret\";"));
        return settings;
    }
}
