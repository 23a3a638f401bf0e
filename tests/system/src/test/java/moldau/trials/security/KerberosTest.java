package moldau.trials.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import moldau.client.Refused;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeProcess;
import moldau.trials.kit.TestNode;
import moldau.wire.Errors;
import moldau.wire.WireWriter;
import moldau.wire.conversation.Correspondence;
import moldau.wire.message.Api;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.message.SaslAuthenticateRequest;
import moldau.wire.message.SaslAuthenticateResponse;
import moldau.wire.message.SaslHandshakeRequest;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kerby.kerberos.kerb.KrbException;
import org.apache.kerby.kerberos.kerb.server.SimpleKdcServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node where everybody logs in by Kerberos, the node itself too, beside a KDC.
@Tag("long")
class KerberosTest {
    private static final String REALM = "MOLDAU.TEST";
    private static final String CONF = "java.security.krb5.conf";

    @TempDir
    static Path home;

    private static SimpleKdcServer kdc;
    private static NodeProcess node;
    private static String at;
    private static String pages;

    @BeforeAll
    static void start() throws Exception {
        kdc = new SimpleKdcServer();
        int port = FreePort.next();
        kdc.setWorkDir(home.toFile());
        kdc.setKdcRealm(REALM);
        kdc.setKdcHost("127.0.0.1");
        kdc.setAllowUdp(false);
        kdc.setKdcTcpPort(port);
        kdc.init();
        kdc.start();
        Path conf = home.resolve("ours.conf");
        Files.writeString(conf, """
                [libdefaults]
                default_realm = %s
                dns_lookup_kdc = false
                dns_lookup_realm = false
                udp_preference_limit = 1
                [realms]
                %s = {
                  kdc = 127.0.0.1:%d
                }
                """.formatted(REALM, REALM, port));
        System.setProperty(CONF, conf.toString());
        for (String each : List.of("kafka/localhost", "root", "alice", "bob", "mallory")) {
            add(each);
        }
        at = "localhost:" + FreePort.next();
        pages = "http://127.0.0.1:" + FreePort.next();
        // As Apache Kafka's scripts are told by KAFKA_OPTS.
        Path jaas = home.resolve("jaas.conf");
        Files.writeString(jaas, "KafkaServer { " + jaas(keytab("kafka/localhost"), "kafka/localhost") + " };");
        node = NodeProcess.in(Files.createDirectory(home.resolve("node")))
                .withJvmOption("-D" + CONF + "=" + conf, "-Djava.security.auth.login.config=" + jaas)
                .start(lines(at, List.of("moldau.http.listeners=" + pages, "moldau.metrics.open=true")));
        try (Admin admin = Admin.create(theirs("root"))) {
            admin.createTopics(List.of(new NewTopic("safe", 1, (short) 1))).all().get();
            admin.createAcls(List.of(new AclBinding(
                    new ResourcePattern(ResourceType.TOPIC, "safe", PatternType.LITERAL),
                    new AccessControlEntry("User:alice", "*", AclOperation.ALL, AclPermissionType.ALLOW)))).all().get();
        }
    }

    @AfterAll
    static void stop() throws Exception {
        System.clearProperty(CONF);
        if (node != null) {
            assertEquals(List.of(), node.latestErrors());
            node.close();
        }
        kdc.stop();
    }

    private static void add(String principal) throws KrbException {
        kdc.createPrincipal(principal + "@" + REALM);
        kdc.getKadmin().exportKeytab(keytab(principal).toFile(), principal + "@" + REALM);
    }

    private static Path keytab(String principal) {
        return home.resolve(principal.replace('/', '-') + ".keytab");
    }

    private static String jaas(Path keytab, String principal) {
        return "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true keyTab=\"" + keytab
                + "\" principal=\"" + principal + "@" + REALM + "\";";
    }

    private static List<String> keys(Path keytab) {
        return Stream.of("controller", "sasl_plaintext").map(each ->
                "listener.name." + each + ".gssapi.sasl.jaas.config=" + jaas(keytab, "kafka/localhost")).toList();
    }

    private static String[] lines(String at, List<String> more) {
        int controllers = FreePort.next();
        var lines = new ArrayList<>(List.of(
                "listeners=SASL_PLAINTEXT://" + at + ",CONTROLLER://localhost:" + controllers,
                "controller.quorum.bootstrap.servers=localhost:" + controllers,
                "listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT",
                "security.inter.broker.protocol=SASL_PLAINTEXT",
                "sasl.kerberos.service.name=kafka",
                "sasl.kerberos.principal.to.local.rules=RULE:[2:$1](kafka),RULE:[1:$1](root|alice|bob)",
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users=User:kafka;User:root",
                "connections.max.reauth.ms=1000", "connection.failed.authentication.delay.ms=10"));
        lines.addAll(more);
        return lines.toArray(String[]::new);
    }

    private static Map<String, String> ours(String user) {
        return new HashMap<>(Map.of("bootstrap.servers", at, "security.protocol", "SASL_PLAINTEXT",
                "sasl.kerberos.service.name", "kafka", "sasl.jaas.config", jaas(keytab(user), user)));
    }

    private static Map<String, Object> theirs(String user) {
        return new HashMap<>(ours(user));
    }

    @Test
    void apachesClientAndOursLogInAndRulesSeeTheirShortNames() throws Exception {
        try (var producer = new KafkaProducer<>(theirs("alice"), new ByteArraySerializer(),
                new ByteArraySerializer())) {
            assertEquals(0, producer.send(new ProducerRecord<>("safe", new byte[1])).get().offset());
        }
        try (var producer = new KafkaProducer<>(theirs("bob"), new ByteArraySerializer(), new ByteArraySerializer())) {
            var failed = assertThrows(ExecutionException.class,
                    () -> producer.send(new ProducerRecord<>("safe", new byte[1])).get());
            assertInstanceOf(TopicAuthorizationException.class, failed.getCause());
        }
        try (var producer = moldau.client.Producer.open(ours("alice"))) {
            assertEquals(1, producer.send(moldau.client.Event.of("safe", null, new byte[1])).get().offset());
        }
        try (var admin = ClusterAdmin.open(ours("bob"))) {
            assertEquals(List.of(), admin.topics().list());
        }
    }

    /// As `kinit` leaves it.
    @Test
    void aTicketThatIsThereWillDo() throws Exception {
        Path cache = home.resolve("cache");
        var client = kdc.getKrbClient();
        client.storeTicket(client.requestTgt("alice@" + REALM, keytab("alice").toFile()), cache.toFile());
        Map<String, String> settings = ours("alice");
        settings.put("sasl.jaas.config", "com.sun.security.auth.module.Krb5LoginModule required useTicketCache=true "
                + "ticketCache=\"" + cache + "\";");
        try (var admin = ClusterAdmin.open(settings)) {
            assertEquals("safe", admin.topics().find("safe").name());
        }
    }

    /// Apache Kafka's client repeats its log-in, ours comes again.
    @Test
    void clientsLiveLongerThanTheirLogIn() throws Exception {
        try (Admin theirs = Admin.create(theirs("root")); var ours = ClusterAdmin.open(ours("root"))) {
            for (long until = System.nanoTime() + 2_500_000_000L; System.nanoTime() < until; ) {
                assertTrue(theirs.listTopics().names().get().contains("safe"));
                assertEquals("safe", ours.topics().find("safe").name());
                TimeUnit.MILLISECONDS.sleep(100);
            }
        }
    }

    /// Figures of groups are asked of the cluster, as the node.
    @Test
    void theNodeLogsInToItself() throws Exception {
        try (Admin admin = Admin.create(theirs("root"))) {
            admin.alterConsumerGroupOffsets("readers", Map.of(
                    new TopicPartition("safe", 0), new OffsetAndMetadata(0))).all().get();
        }
        try (HttpClient http = HttpClient.newHttpClient()) {
            long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
            String text;
            do {
                text = http.send(HttpRequest.newBuilder(URI.create(pages + "/metrics")).build(),
                        BodyHandlers.ofString()).body();
            } while (!text.contains("\"readers\"") && System.nanoTime() < until);
            assertTrue(text.contains("\"readers\""), node.text());
        }
    }

    @Test
    void whatIsNoTicketIsRefusedAndTheNodeGoesOn() throws Exception {
        int port = Integer.parseInt(at.substring(at.indexOf(':') + 1));
        var random = new Random(1);
        for (int length : new int[] {0, 1, 2, 16, 300, 5_000}) {
            byte[] proof = new byte[length];
            random.nextBytes(proof);
            // The beginning of a real one, so that more than the first byte is read.
            byte[] like = HexFormat.of().parseHex("6082010006092a864886f71201020201006e");
            if (length > like.length) System.arraycopy(like, 0, proof, 0, like.length);
            try (var socket = new Socket("localhost", port)) {
                var conversation = new Correspondence("stranger", 1);
                ask(socket, conversation, Api.SASL_HANDSHAKE, new SaslHandshakeRequest("GSSAPI"));
                var said = (SaslAuthenticateResponse) ask(
                        socket, conversation, Api.SASL_AUTHENTICATE, new SaslAuthenticateRequest(proof));
                assertEquals(Errors.SASL_AUTHENTICATION_FAILED, said.errorCode(), "of " + length);
            }
        }
    }

    private static Response ask(Socket socket, Correspondence conversation, Api api, Request request)
            throws IOException {
        var out = new WireWriter().begin();
        conversation.ask(out, api, 1, request);
        socket.getOutputStream().write(out.toBytes());
        var in = new DataInputStream(socket.getInputStream());
        return conversation.answer(ByteBuffer.wrap(in.readNBytes(in.readInt()))).response();
    }

    @Test
    void whoHasNoNameHereIsRefused() {
        try (Admin admin = Admin.create(theirs("mallory"))) {
            var failed = assertThrows(ExecutionException.class, () -> admin.describeCluster().nodes().get());
            assertInstanceOf(SaslAuthenticationException.class, failed.getCause());
        }
        try (var admin = ClusterAdmin.open(ours("mallory"))) {
            String why = assertThrows(Refused.class, admin.topics()::list).getMessage();
            assertTrue(why.contains("principal.to.local.rules"), why);
        }
    }

    @Test
    void whoTheKdcDoesNotKnowGetsNoTicket() throws Exception {
        add("gone");
        kdc.deletePrincipal("gone@" + REALM);
        try (var admin = ClusterAdmin.open(ours("gone"))) {
            String why = assertThrows(Refused.class, admin.topics()::list).getMessage();
            assertTrue(why.contains("Kerberos issued no ticket to gone@" + REALM), why);
        }
    }

    @Test
    void nodesLogInToEachOtherAndReplicate() throws Exception {
        int port = FreePort.next();
        try (TestNode _ = TestNode.of(member(100, "controller", "CONTROLLER://localhost:" + port, port));
                TestNode one = TestNode.of(member(1, "broker", "SASL_PLAINTEXT://localhost:0", port));
                TestNode _ = TestNode.of(member(2, "broker", "SASL_PLAINTEXT://localhost:0", port))) {
            Map<String, Object> client = theirs("root");
            client.put("bootstrap.servers", one.bootstrap());
            client.put("acks", "all");
            try (Admin admin = Admin.create(client); var producer = new KafkaProducer<>(
                    client, new ByteArraySerializer(), new ByteArraySerializer())) {
                var topic = new NewTopic("copied", 2, (short) 2).configs(Map.of("min.insync.replicas", "2"));
                admin.createTopics(List.of(topic)).all().get();
                for (int i = 0; i < 2; i++) {
                    assertEquals(0, producer.send(new ProducerRecord<>("copied", i, null, new byte[1])).get().offset());
                }
            }
        }
    }

    private static Map<String, String> member(int id, String role, String listener, int controllers) {
        var settings = new HashMap<>(Map.of("node.id", "" + id, "process.roles", role, "listeners", listener,
                "controller.listener.names", "CONTROLLER", "controller.quorum.voters", "100@localhost:" + controllers,
                "listener.security.protocol.map", "CONTROLLER:SASL_PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT",
                "security.inter.broker.protocol", "SASL_PLAINTEXT", "sasl.kerberos.service.name", "kafka",
                "log.dirs", home.resolve("of-" + id).toString()));
        for (String each : keys(keytab("kafka/localhost"))) {
            int end = each.indexOf('=');
            settings.put(each.substring(0, end), each.substring(end + 1));
        }
        return settings;
    }

    @Test
    void aNodeWithoutItsKeyDoesNotStartAndSaysWhy() throws IOException {
        Path none = home.resolve("none.keytab");
        Path empty = Files.createFile(home.resolve("empty.keytab"));
        var expected = Map.of(none, "there is no keytab " + none,
                empty, "the keytab " + empty + " has no key for kafka/localhost@" + REALM,
                keytab("bob"), "has no key for kafka/localhost@" + REALM);
        for (Path each : expected.keySet()) {
            Path folder = Files.createTempDirectory(home, "refused");
            try (var refused = NodeProcess.in(folder).withJvmOption("-D" + CONF + "=" + System.getProperty(CONF))) {
                String text = assertThrows(AssertionError.class,
                        () -> refused.start(lines("localhost:" + FreePort.next(), keys(each)))).getMessage();
                assertTrue(text.contains(expected.get(each)), text);
            }
        }
    }
}
