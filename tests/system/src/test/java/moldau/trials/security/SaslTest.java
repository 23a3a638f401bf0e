package moldau.trials.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import moldau.base.tls.Authority.Spec;
import moldau.client.Refused;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeProcess;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ExpireDelegationTokenOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.UnsupportedByAuthenticationException;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A node by whose listeners nobody comes in without a password, with Apache Kafka's client, librdkafka and ours.
@Tag("long")
class SaslTest {
    /// Must not be found in anything the node says.
    private static final String CANARY = "canary,=\"secret";
    private static final String MODULE = "org.apache.kafka.common.security.";

    @TempDir
    static Path home;

    private static Pems pems;
    private static NodeProcess node;
    private static String plain;
    private static String encrypted;

    @BeforeAll
    static void start() throws Exception {
        pems = Pems.in(home, "Sasl CA");
        int controllers = FreePort.next();
        plain = "127.0.0.1:" + FreePort.next();
        encrypted = "127.0.0.1:" + FreePort.next();
        String users = MODULE + "plain.PlainLoginModule required username=\"node\" password=\"between-nodes\" "
                + "user_node=\"between-nodes\" user_admin=\"" + CANARY.replace("\"", "\\\\\"") + "\";";
        var lines = new ArrayList<>(List.of(
                "listeners=SASL_PLAINTEXT://" + plain + ",SASL_SSL://" + encrypted
                        + ",CONTROLLER://127.0.0.1:" + controllers,
                "controller.quorum.bootstrap.servers=127.0.0.1:" + controllers,
                "listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,"
                        + "SASL_SSL:SASL_SSL",
                "security.inter.broker.protocol=SASL_SSL",
                "sasl.mechanism.inter.broker.protocol=PLAIN",
                "sasl.mechanism.controller.protocol=PLAIN",
                "sasl.enabled.mechanisms=GSSAPI,PLAIN,SCRAM-SHA-256,SCRAM-SHA-512",
                "connections.max.reauth.ms=1000", "delegation.token.secret.key=" + CANARY,
                "connection.failed.authentication.delay.ms=10"));
        for (String each : List.of("controller", "sasl_plaintext", "sasl_ssl")) {
            lines.add("listener.name." + each + ".plain.sasl.jaas.config=" + users);
        }
        lines.addAll(Pems.lines(pems.identity(Spec.of("CN=node", "127.0.0.1"))));
        node = NodeProcess.in(home).start(lines.toArray(String[]::new));
        try (Admin admin = Admin.create(theirs(plain, "PLAIN", "admin", CANARY))) {
            admin.createTopics(List.of(new NewTopic("safe", 1, (short) 1))).all().get();
            var made = new ArrayList<org.apache.kafka.clients.admin.UserScramCredentialAlteration>();
            for (ScramMechanism each : List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512)) {
                made.add(new UserScramCredentialUpsertion("al,i=ce", new ScramCredentialInfo(each, 4096), CANARY));
            }
            // One alteration of a user at a time.
            for (var each : made) admin.alterUserScramCredentials(List.of(each)).all().get();
        }
    }

    @AfterAll
    static void stop() throws IOException {
        var canary = new Canary(CANARY, "between-nodes");
        canary.hear(node.text());
        assertEquals(List.of(), node.latestErrors());
        node.close();
        // The two that were written to be read.
        canary.isNowhereIn(home, Set.of("server.properties", "kcat.conf"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"})
    void apachesClientAndOursLogIn(String mechanism) throws Exception {
        String user = mechanism.equals("PLAIN") ? "admin" : "al,i=ce";
        for (String at : List.of(plain, encrypted)) {
            try (var producer = new KafkaProducer<>(theirs(at, mechanism, user, CANARY),
                    new ByteArraySerializer(), new ByteArraySerializer())) {
                producer.send(new ProducerRecord<>("safe", "x".getBytes(UTF_8))).get();
            }
            try (var admin = ClusterAdmin.open(ours(at, mechanism, user, CANARY))) {
                assertEquals("safe", admin.topics().find("safe").name());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"})
    void aWrongPasswordAndAnUnknownUserAreRefusedAlike(String mechanism) {
        String user = mechanism.equals("PLAIN") ? "admin" : "al,i=ce";
        var messages = new ArrayList<String>();
        for (String each : List.of(user, "nobody")) {
            try (Admin admin = Admin.create(theirs(plain, mechanism, each, "wrong"))) {
                var failed = assertThrows(ExecutionException.class, () -> admin.describeCluster().nodes().get());
                assertInstanceOf(SaslAuthenticationException.class, failed.getCause());
                messages.add(failed.getCause().getMessage());
            }
            try (var admin = ClusterAdmin.open(ours(plain, mechanism, each, "wrong"))) {
                var failed = assertThrows(Refused.class, admin.topics()::list);
                assertTrue(failed.getMessage().contains("Authentication failed"), failed.getMessage());
            }
        }
        assertEquals(messages.get(0), messages.get(1));
    }

    @Test
    void whoIsDeletedDoesNotComeInAgain() throws Exception {
        var mechanism = ScramMechanism.SCRAM_SHA_512;
        try (Admin admin = Admin.create(theirs(plain, "PLAIN", "admin", CANARY))) {
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                    "bob", new ScramCredentialInfo(mechanism, 8192), "first"))).all().get();
            assertTrue(comesIn("bob", "first"));
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                    "bob", new ScramCredentialInfo(mechanism, 4096), "second"))).all().get();
            assertTrue(comesIn("bob", "second"));
            assertFalse(comesIn("bob", "first"));
            admin.alterUserScramCredentials(List.of(new UserScramCredentialDeletion("bob", mechanism))).all().get();
            assertFalse(comesIn("bob", "second"));
        }
    }

    private static boolean comesIn(String user, String password) {
        try (var admin = ClusterAdmin.open(ours(plain, "SCRAM-SHA-512", user, password))) {
            admin.topics().list();
            return true;
        } catch (Refused refused) {
            return false;
        }
    }

    @Test
    void whoSaysNothingOfItselfGetsNothing() {
        var settings = Map.of("bootstrap.servers", plain, "default.api.timeout.ms", "2000",
                "request.timeout.ms", "1000");
        try (var admin = ClusterAdmin.open(settings)) {
            assertThrows(RuntimeException.class, admin.topics()::list);
        }
    }

    @Test
    void aTokenActsForItsOwnerUntilItIsExpired() throws Exception {
        try (Admin admin = Admin.create(theirs(plain, "SCRAM-SHA-512", "al,i=ce", CANARY))) {
            DelegationToken token = admin.createDelegationToken().delegationToken().get();
            assertEquals("al,i=ce", token.tokenInfo().owner().getName());
            assertEquals(1, admin.describeDelegationToken().delegationTokens().get().size());
            long until = admin.renewDelegationToken(token.hmac()).expiryTimestamp().get();
            assertTrue(until >= token.tokenInfo().expiryTimestamp());

            var byToken = ours(plain, "SCRAM-SHA-256", token.tokenInfo().tokenId(), token.hmacAsBase64String());
            byToken.computeIfPresent("sasl.jaas.config", (_, entry) -> entry.replace(";", " tokenauth=\"true\";"));
            try (Admin bearer = Admin.create(new HashMap<String, Object>(byToken))) {
                assertTrue(bearer.listTopics().names().get().contains("safe"));
                var begets = assertThrows(ExecutionException.class, () ->
                        bearer.createDelegationToken().delegationToken().get());
                assertInstanceOf(UnsupportedByAuthenticationException.class, begets.getCause());
            }
            try (var bearer = ClusterAdmin.open(byToken)) {
                assertEquals("safe", bearer.topics().find("safe").name());
            }
            admin.expireDelegationToken(token.hmac(), new ExpireDelegationTokenOptions().expiryTimePeriodMs(-1))
                    .expiryTimestamp().get();
            try (var bearer = ClusterAdmin.open(byToken)) {
                assertThrows(Refused.class, bearer.topics()::list);
            }
        }
    }

    /// Apache Kafka's client repeats its log-in, ours comes again.
    @Test
    void clientsLiveLongerThanTheirLogIn() throws Exception {
        try (Admin admin = Admin.create(theirs(plain, "PLAIN", "admin", CANARY));
                var theirs = new KafkaProducer<>(theirs(plain, "SCRAM-SHA-512", "al,i=ce", CANARY),
                        new ByteArraySerializer(), new ByteArraySerializer());
                var ours = moldau.client.Producer.open(ours(plain, "SCRAM-SHA-512", "al,i=ce", CANARY))) {
            admin.createTopics(List.of(new NewTopic("long", 1, (short) 1))).all().get();
            long offset = 0;
            for (long until = System.nanoTime() + 3_000_000_000L; System.nanoTime() < until; offset += 2) {
                assertEquals(offset, theirs.send(new ProducerRecord<>("long", new byte[1])).get().offset());
                assertEquals(offset + 1, ours.send(moldau.client.Event.of("long", null, new byte[1])).get().offset());
                TimeUnit.MILLISECONDS.sleep(100);
            }
            admin.deleteTopics(List.of("long")).all().get();
        }
    }

    @Test
    void librdkafkaLogsIn() throws Exception {
        Assumptions.assumeTrue(new ProcessBuilder("sh", "-c", "command -v kcat").start().waitFor() == 0,
                "kcat is not installed");
        for (String mechanism : List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512")) {
            String user = mechanism.equals("PLAIN") ? "admin" : "al,i=ce";
            Path file = home.resolve("kcat.conf");
            Files.writeString(file, "security.protocol=SASL_SSL\nssl.ca.location="
                    + pems.trust().get("ssl.truststore.location") + "\nsasl.mechanism=" + mechanism
                    + "\nsasl.username=" + user + "\nsasl.password=" + CANARY + "\n");
            Path out = home.resolve("kcat.out");
            Process kcat = new ProcessBuilder("kcat", "-F", file.toString(), "-b", encrypted, "-L", "-t", "safe",
                    "-m", "60").redirectErrorStream(true).redirectOutput(out.toFile()).start();

            assertTrue(kcat.waitFor(90, TimeUnit.SECONDS));
            assertTrue(Files.readString(out).contains("topic \"safe\" with 1 partitions"), Files.readString(out));
        }
    }

    private static Map<String, Object> theirs(String at, String mechanism, String user, String password) {
        return new HashMap<>(ours(at, mechanism, user, password));
    }

    private static HashMap<String, String> ours(String at, String mechanism, String user, String password) {
        var settings = new HashMap<>(pems.trust());
        String module = mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
        settings.put("bootstrap.servers", at);
        settings.put("security.protocol", at.equals(plain) ? "SASL_PLAINTEXT" : "SASL_SSL");
        settings.put("sasl.mechanism", mechanism);
        settings.put("sasl.jaas.config", MODULE + module + " required username=\"" + user + "\" password=\""
                + password.replace("\"", "\\\"") + "\";");
        return settings;
    }
}
